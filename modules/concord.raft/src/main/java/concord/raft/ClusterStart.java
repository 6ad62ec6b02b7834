package concord.raft;

import concord.core.ClusterSettings;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.log.QueuedLogger;
import concord.raft.bootstrap.Bootstrap;
import concord.raft.bootstrap.Waiting;
import concord.raft.config.OpenCluster;
import concord.raft.discovery.Discovery;
import concord.raft.disk.DataDirectory;
import concord.raft.disk.LogEnd;
import concord.raft.disk.StoredMembership;
import concord.raft.members.ClockSync;
import concord.raft.members.ClusterContext;
import concord.raft.members.StartInquiry;
import concord.raft.message.ClusterId;
import concord.raft.message.ClusterProposal;
import concord.raft.peer.Peer;
import concord.raft.peer.Timing;
import concord.raft.read.ReadBarrier;
import concord.raft.recovery.RestoreBootstrap;
import concord.raft.server.Membership;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/// The start of a cluster member, from top to bottom: [#enter] finds its cluster, and [#awaitReady]
/// waits until a leader serves it and it has caught up.
final class ClusterStart {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");

    /// How long a known member waits. It opens even without a leader, since it may be the first to
    /// restart.
    private static final Duration LEADER_LIMIT = Duration.ofSeconds(5);

    /// How long a member waits whose new address the leader refuses. The first checks of a good
    /// address can fail, because the leader's connection to it is broken or its route is new.
    private static final Duration REFUSAL_LIMIT = Duration.ofSeconds(15);

    /// A join that takes longer is reported.
    private static final Duration QUIET = Duration.ofSeconds(1);

    private final EngineParts parts;
    private final DataDirectory directory;
    private final ClusterStatus status;
    private final ClusterContext context;
    private final Peer self;
    private final ReadBarrier barrier;
    private final ClockSync clock;
    private final Waiting waiting;
    private final StartInquiry inquiry;
    private CompletableFuture<?> shown = CompletableFuture.completedFuture(null);
    private volatile boolean hasEntered;
    private volatile boolean canServe;
    private @Nullable CompletableFuture<Void> caughtUp;
    private boolean hasEnded;

    ClusterStart(ClusterStatus status, ReadBarrier barrier, ClockSync clock) {
        this.parts = status.parts();
        this.directory = parts.directory;
        this.status = status;
        this.context = status.context();
        this.self = context.self();
        this.barrier = barrier;
        this.clock = clock;
        this.inquiry = new StartInquiry(context, status.witness());
        this.waiting = new Waiting(parts.settings.get(ClusterSettings.OPEN_TIMEOUT));
    }

    /// Starts Ratis, and blocks until this member has formed, joined or resumed a cluster.
    ///
    /// @param applied gets the stored configuration
    void enter(
            Discovery discovery,
            Bootstrap bootstrap,
            RestoreBootstrap restore,
            LogEnd end,
            Optional<RaftConfiguration> newest,
            Consumer<RaftConfiguration> applied)
            throws IOException {
        Optional<ClusterId> known = directory.cluster();
        ClusterId cluster;
        parts.identity.beginRun(end.index());
        if (known.isPresent()) {
            resume(known.get(), discovery, end, newest, applied);
            cluster = restore.await(known.get(), discovery, waiting);
        } else {
            context.raft().start();
            cluster = form(bootstrap, discovery);
        }
        assert directory.cluster().equals(Optional.of(cluster))
                : "a member votes only in a cluster whose id it has on disk (dissertation, §3.8)";
        context.raft()
                .join(
                        cluster,
                        bootstrap.participant().founders(cluster.toString()),
                        parts.observer::logSynced);
        hasEntered = true;
        context.identify(cluster);
        shown = inquiry.showRun();
    }

    private void resume(
            ClusterId known,
            Discovery discovery,
            LogEnd end,
            Optional<RaftConfiguration> newest,
            Consumer<RaftConfiguration> applied)
            throws IOException {
        Optional<RaftConfiguration> stored = StoredMembership.members(directory.group(known));
        stored.ifPresent(applied);
        context.identify(known);
        if (stored.isPresent()) {
            inquiry.ask(stored.get(), discovery);
            inquiry.checkSoleVoter(stored.get(), newest.orElse(stored.get()), end.index());
            Optional<ConcordException.OpenFailed> refusal = status.witness().refusal(directory);
            if (refusal.isPresent()) {
                throw refusal.get();
            }
        }
        context.raft().start();
    }

    private ClusterId form(Bootstrap bootstrap, Discovery discovery) throws IOException {
        ClusterProposal outcome = bootstrap.await(discovery, waiting);
        if (outcome.isAdded()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    parts.hasAutopilot
                            ? "Found cluster {0} through {1}."
                            : "Added to cluster {0} by {1}.",
                    context.name(),
                    outcome.coordinator());
        }
        if (bootstrap.participant().joinsOpenCluster()) {
            new OpenCluster(parts.settings, directory).join(context.links());
        }
        ClusterId joined = ClusterId.parse(outcome.cluster());
        directory.join(joined);
        directory.createGroup(joined, outcome.members());
        for (Peer founder : outcome.members()) {
            bootstrap.reportedBy(founder).ifPresent(it -> parts.common.heard(founder.id(), it));
        }
        LOG.log(
                System.Logger.Level.INFO,
                "Member {0} is in cluster {1} ({2}).",
                self.id(),
                context.name(),
                joined);
        return joined;
    }

    boolean hasEntered() {
        return hasEntered;
    }

    /// @param isJoining whether the autopilot has yet to admit this member. Only
    ///   `cluster.open-timeout` limits that wait.
    void awaitReady(boolean isJoining) {
        long begun = System.nanoTime();
        Duration limit = LEADER_LIMIT;
        while (parts.failStop.isRunning()) {
            if (isServed()) {
                status.health().learnCapabilities();
                break;
            }
            long waited = System.nanoTime() - begun;
            Optional<String> refusal = status.announcer().refusal();
            if (refusal.isPresent()) {
                limit = REFUSAL_LIMIT;
            }
            if (!isJoining && waited > limit.toNanos()) {
                openWithoutLeader(refusal);
                break;
            } else if (isJoining && waited > QUIET.toNanos()) {
                waiting.say(
                        "Waiting to join cluster "
                                + context.name()
                                + ": "
                                + status.requester().refusal().orElseGet(this::progress));
                waiting.requireTime();
            }
        }
        shown.join();
        end();
    }

    /// Waits briefly.
    private boolean isServed() {
        try {
            catchUp().get(50, TimeUnit.MILLISECONDS);
            // This member may be elected at any moment, and then needs the log time.
            status.otherLeader().map(clock::askClock).ifPresent(CompletableFuture::join);
            if (status.announcer().isKnown() && context.isMember()) {
                if (!awaitsVote()) {
                    return true;
                }
                canServe = true;
            }
            Thread.sleep(Timing.POLL);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConcordException.OpenFailed("interrupted while opening", e);
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.TRACE, "no leader yet", e);
        }
        return false;
    }

    private void openWithoutLeader(Optional<String> refusal) {
        if (refusal.isPresent()) {
            throw new ConcordException.OpenFailed(refusal.get());
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "Member {0} started without a leader: it serves only eventual reads"
                        + " until a majority of the members is reachable.",
                self.id());
    }

    private String progress() {
        return context.raft().term() > 0
                ? "this member is catching up. If the cluster is gone for good, see concord cluster recover,"
                        + " or empty data.dir and restart this member."
                : "no leader has contacted "
                        + self
                        + " yet. If the cluster is gone for good, restart this member.";
    }

    private boolean awaitsVote() {
        return context.raft()
                .configuration()
                .filter(it -> Membership.of(it).awaitsVote(self.id()))
                .isPresent();
    }

    /// Records that the member has opened, with or without a leader.
    private synchronized void end() {
        hasEnded = true;
        tick();
    }

    /// Goes on catching up after an opening without a leader. Called periodically.
    synchronized void tick() {
        if (hasEnded && !canServe) {
            canServe = catchUp().state() == Future.State.SUCCESS;
        }
    }

    /// Whether the member has applied the log, and waits for nothing but its vote.
    boolean canServe() {
        return canServe;
    }

    private CompletableFuture<Void> catchUp() {
        if (caughtUp == null || caughtUp.isCompletedExceptionally()) {
            caughtUp = barrier.pass(Consistency.LEADER);
        }
        return caughtUp;
    }
}
