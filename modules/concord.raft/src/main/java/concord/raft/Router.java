package concord.raft;

import concord.raft.peer.Endpoint;
import concord.raft.peer.Links;
import concord.raft.peer.Peer;
import concord.raft.peer.RefusedEntry;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Routes the group committer's batches to the leader: to the local Ratis server or to another
/// member. A failed route is reopened to the current leader, and in-flight batches are resent.
final class Router implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    private sealed interface Way extends GroupCommitter.Line {
        void close();
    }

    private final RaftMember raft;
    private final GroupCommitter committer;
    private final Links links;
    private final ReadBarrier.Raft who;
    private final CommonCapabilities common;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("concord-route").factory());

    // Confined to the router thread.
    private @Nullable Way way;
    private @Nullable Endpoint to;
    private @Nullable Endpoint laidTo;
    private Patience patience = new Patience();

    Router(
            RaftMember raft,
            GroupCommitter committer,
            Links links,
            ReadBarrier.Raft who,
            CommonCapabilities common) {
        this.raft = raft;
        this.committer = committer;
        this.links = links;
        this.who = who;
        this.common = common;
    }

    /// Re-evaluates the route after a change of leader or membership.
    void update() {
        schedule(this::lay, 0);
    }

    /// Renumbers the in-flight batches in a session above the given one.
    void beginSession(long known) {
        schedule(
                () -> {
                    take();
                    committer.beginSession(known + 1);
                    lay();
                },
                0);
    }

    /// Replaces the route if it has stalled. Called periodically.
    void watch() {
        schedule(
                () -> {
                    Endpoint leader = to;
                    boolean isOver =
                            patience.isOver(
                                    System.nanoTime(), committer.progress(), committer.isWaiting());
                    if (way != null && isOver) {
                        take();
                        patience.cut();
                        if (leader != null) {
                            links.renew(leader);
                        }
                    }
                    lay();
                },
                0);
    }

    private void schedule(Runnable task, long millis) {
        try {
            var _ =
                    thread.schedule(
                            () -> {
                                try {
                                    task.run();
                                } catch (RuntimeException e) {
                                    LOG.log(System.Logger.Level.ERROR, "routing failed", e);
                                }
                            },
                            millis,
                            TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "the router is closed", e);
        }
    }

    private void lay() {
        if (who.leads().isPresent()) {
            if (!(way instanceof Local)) {
                take();
                lay(new Local(), null);
            }
            return;
        }
        Optional<Endpoint> leader = who.otherLeader().map(Peer::address);
        if (leader.isEmpty()) {
            take();
        } else if (!(way instanceof Remote) || !leader.get().equals(to)) {
            take();
            lay(new Remote(leader.get()), leader.get());
        }
    }

    private void lay(Way next, @Nullable Endpoint end) {
        way = next;
        to = end;
        if (!Objects.equals(laidTo, end)) {
            laidTo = end;
            patience =
                    new Patience(); // the previous leader's delays do not apply
        }
        patience.laid(System.nanoTime());
        committer.connect(next);
    }

    private void take() {
        Way old = way;
        if (old != null) {
            way = null;
            to = null;
            committer.disconnect();
            old.close();
        }
    }

    private void broken(Way which, Throwable cause) {
        LOG.log(System.Logger.Level.DEBUG, "the route to the leader failed", cause);
        RefusedEntry.in(cause)
                .ifPresent(entry ->
                        committer.refused(entry.origin(), String.valueOf(entry.getMessage())));
        schedule(
                () -> {
                    if (way == which) {
                        take();
                        schedule(this::lay, patience.broken(committer.progress()));
                    }
                },
                0);
    }

    private byte[] attempt(Batch batch) {
        byte[] entry = batch.attempt();
        LogEntry.format(entry, common.now().commandFormat());
        return entry;
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }

    private final class Local implements Way {
        @Override
        public void submit(Batch batch) {
            raft.submit(attempt(batch), failure -> broken(this, failure));
        }

        @Override
        public void close() {}
    }

    private final class Remote implements Way {
        private final Links.EntryStream stream;

        Remote(Endpoint leader) {
            this.stream = links.propose(leader, failure -> broken(this, failure));
        }

        @Override
        public void submit(Batch batch) {
            try {
                stream.send(attempt(batch), batch.traces());
            } catch (IllegalStateException e) {
                broken(this, e); // the stream is already closed
            }
        }

        @Override
        public void close() {
            try {
                stream.close();
            } catch (IllegalStateException e) {
                LOG.log(System.Logger.Level.DEBUG, "the stream was already closed", e);
            }
        }
    }
}
