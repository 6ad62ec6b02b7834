package concord.raft.replication.commit;

import concord.core.log.QueuedLogger;
import concord.raft.cluster.Endpoint;
import concord.raft.cluster.Peer;
import concord.raft.disk.log.LogEntry;
import concord.raft.health.Progress;
import concord.raft.life.Late;
import concord.raft.message.CommonCapabilities;
import concord.raft.peer.Leadership;
import concord.raft.peer.Links;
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
///
/// Only the thread `concord-route` uses its mutable fields.
public final class Router implements AutoCloseable {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");

    /// The Raft server in this process.
    @FunctionalInterface
    public interface LocalServer {

        /// Appends an entry without blocking, or throws.
        ///
        /// @return its index
        long append(byte[] entry);
    }

    private sealed interface Route extends GroupCommitter.Connection {
        void close();
    }

    private final LocalServer raft;
    private final GroupCommitter committer;
    private final Links links;
    private final Leadership leadership;
    private final CommonCapabilities common;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("concord-route").factory());

    private @Nullable Route route;
    private @Nullable Endpoint to;
    private @Nullable Endpoint connectedTo;
    private RouteBackoff backoff = new RouteBackoff();
    private long term;

    public Router(
            LocalServer raft,
            GroupCommitter committer,
            Links links,
            Leadership leadership,
            CommonCapabilities common) {
        this.raft = raft;
        this.committer = committer;
        this.links = links;
        this.leadership = leadership;
        this.common = common;
    }

    /// Re-evaluates the route after a change of leader or membership.
    public void update() {
        schedule(this::connect, 0);
    }

    /// Renumbers the in-flight batches in a session above the given one.
    public void beginSession(long known) {
        schedule(
                () -> {
                    disconnect();
                    committer.beginSession(known + 1);
                    connect();
                },
                0);
    }

    /// Replaces the route if it has stalled. Called periodically.
    public void watch() {
        schedule(
                () -> {
                    if (backoff.isStalled(
                            System.nanoTime(), committer.progress(), expectsReply())) {
                        disconnect();
                        backoff.timedOut();
                    }
                    connect();
                },
                0);
    }

    /// The progress of this member's own writes. Any thread may ask.
    public Progress progress() {
        return new Progress(committer.progress(), committer.isWaiting());
    }

    /// Whether the stall timeout runs. It does not on the leader itself, nor while data is in
    /// transit to or from the leader: a resend would only add load to a slow link.
    private boolean expectsReply() {
        return to != null
                && committer.isWaiting()
                && !links.bulk(to).hasDataInTransit()
                && !links.isReceiving();
    }

    private void schedule(Runnable task, long millis) {
        try {
            var _ =
                    thread.schedule(
                            () -> {
                                try {
                                    task.run();
                                } catch (Throwable e) {
                                    LOG.log(System.Logger.Level.ERROR, "routing failed", e);
                                }
                            },
                            millis,
                            TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.DEBUG, "the router is closed", e);
        }
    }

    /// Routes to the current leader. Every new term reconnects and so resends, because a re-elected
    /// leader may have lost the entries of its earlier term.
    private void connect() {
        long now = leadership.term();
        if (now != term) {
            term = now;
            disconnect();
        }
        if (leadership.leads().isPresent()) {
            if (!(route instanceof Local)) {
                disconnect();
                connect(new Local(), null);
            }
            return;
        }
        Optional<Endpoint> leader = leadership.otherLeader().map(Peer::address);
        if (leader.isEmpty()) {
            disconnect();
        } else if (!(route instanceof Remote) || !leader.get().equals(to)) {
            disconnect();
            connect(new Remote().open(leader.get()), leader.get());
        }
    }

    private void connect(Route next, @Nullable Endpoint end) {
        route = next;
        to = end;
        if (!Objects.equals(connectedTo, end)) {
            connectedTo = end;
            backoff = new RouteBackoff(); // the previous leader's delays do not apply
        }
        backoff.connected(System.nanoTime());
        committer.connect(next);
    }

    private void disconnect() {
        Route old = route;
        if (old != null) {
            route = null;
            to = null;
            committer.disconnect();
            old.close();
        }
    }

    private void broken(Route which, Throwable cause) {
        LOG.log(System.Logger.Level.DEBUG, "the route to the leader failed", cause);
        if (cause instanceof RefusedEntry entry) {
            committer.refused(entry.origin(), String.valueOf(entry.getMessage()));
        }
        schedule(
                () -> {
                    if (route == which) {
                        disconnect();
                        schedule(this::connect, backoff.broken(committer.progress()));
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

    private final class Local implements Route {
        @Override
        public void submit(Batch batch) {
            try {
                var _ = raft.append(attempt(batch));
            } catch (RuntimeException e) {
                broken(this, e);
            }
        }

        @Override
        public void close() {}
    }

    private final class Remote implements Route {
        private final Late<Links.EntryStream> stream = new Late<>();

        Remote open(Endpoint leader) {
            stream.set(links.propose(leader, failure -> broken(this, failure)));
            return this;
        }

        @Override
        public void submit(Batch batch) {
            stream.get().send(attempt(batch), batch.traces());
        }

        @Override
        public void close() {
            stream.get().close();
        }
    }
}
