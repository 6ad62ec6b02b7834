package concord.raft;

import concord.core.ClusterSettings;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.log.QueuedLogger;
import concord.raft.Lifecycle.Phase;
import concord.raft.bootstrap.Waiting;
import concord.raft.config.OpenCluster;
import concord.raft.disk.DataDirectory;
import concord.raft.disk.LogEnd;
import concord.raft.disk.StoredMembership;
import concord.raft.members.ClusterContext;
import concord.raft.members.StartInquiry;
import concord.raft.message.ClusterId;
import concord.raft.message.ClusterProposal;
import concord.raft.peer.Peer;
import concord.raft.peer.Timing;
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

    /// How long a restarted member waits for a leader. It opens even without a leader, since it may
    /// be the first to restart.
    private static final Duration LEADER_LIMIT = Duration.ofSeconds(5);

    /// How long a member waits whose new address the leader refuses. The first checks of a good
    /// address can fail, because the leader's connection to it is broken or its route is new.
    private static final Duration REFUSAL_LIMIT = Duration.ofSeconds(15);

    /// A join that takes longer is reported.
    private static final Duration QUIET = Duration.ofSeconds(1);

    private final ClusterParts parts;
    private final EngineParts engine;
    private final Lifecycle life;
    private final DataDirectory directory;
    private final ClusterContext context;
    private final Peer self;
    private final Waiting waiting;
    private final StartInquiry inquiry;

    private CompletableFuture<?> shown = CompletableFuture.completedFuture(null);

    /// The opening thread uses it until [Phase#CATCHING_UP], and the maintenance from then on.
    private @Nullable CompletableFuture<Void> caughtUp;

    ClusterStart(ClusterParts parts) {
        this.parts = parts;
        this.engine = parts.engine;
        this.life = parts.life;
        this.directory = engine.directory;
        this.context = parts.context;
        this.self = context.self();
        this.inquiry = new StartInquiry(context, parts.staleCopies);
        this.waiting = new Waiting(engine.settings.get(ClusterSettings.OPEN_TIMEOUT));
    }

    /// Starts Ratis, and blocks until this member has formed, joined or resumed a cluster.
    ///
    /// @param applied gets the stored configuration
    void enter(LogEnd end, Optional<RaftConfiguration> newest, Consumer<RaftConfiguration> applied)
            throws IOException {
        Optional<ClusterId> known = directory.cluster();
        ClusterId cluster;
        engine.identity.beginRun(end.index());
        if (known.isPresent()) {
            resume(known.get(), end, newest, applied);
            life.advance(Phase.FINDING_CLUSTER);
            cluster = parts.restore.await(known.get(), parts.discovery, waiting);
        } else {
            context.raft().start();
            life.advance(Phase.FINDING_CLUSTER);
            cluster = form();
        }
        assert directory.cluster().equals(Optional.of(cluster))
                : "a member votes only in a cluster whose id it has on disk (dissertation, §3.8)";
        context.raft()
                .join(
                        cluster,
                        parts.participant.founders(cluster.toString()),
                        engine.observer::logSynced);
        life.advance(Phase.AWAITING_LEADER);
        context.identify(cluster);
        shown = inquiry.announceStart();
    }

    private void resume(
            ClusterId known,
            LogEnd end,
            Optional<RaftConfiguration> newest,
            Consumer<RaftConfiguration> applied)
            throws IOException {
        Optional<RaftConfiguration> stored = StoredMembership.members(directory.group(known));
        stored.ifPresent(applied);
        context.identify(known);
        stored.ifPresent(it -> inquire(it, newest.orElse(it), end));
        life.advance(Phase.LOADING);
        context.raft().start();
    }

    private void inquire(RaftConfiguration stored, RaftConfiguration newest, LogEnd end) {
        life.advance(Phase.INQUIRING);
        inquiry.ask(stored, parts.discovery);
        inquiry.checkSoleVoter(stored, newest, end.index());
        Optional<ConcordException.OpenFailed> refusal = parts.staleCopies.refusal(directory);
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    private ClusterId form() throws IOException {
        ClusterProposal outcome = parts.bootstrap.await(parts.discovery, waiting);
        if (outcome.isAdded()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    engine.hasAutopilot
                            ? "Found cluster {0} through {1}."
                            : "Added to cluster {0} by {1}.",
                    context.name(),
                    outcome.coordinator());
        }
        if (parts.participant.joinsOpenCluster()) {
            new OpenCluster(engine.settings, directory).join(context.links());
        }
        ClusterId joined = ClusterId.parse(outcome.cluster());
        directory.join(joined);
        directory.createGroup(joined, outcome.members());
        for (Peer founder : outcome.members()) {
            parts.bootstrap
                    .reportedBy(founder)
                    .ifPresent(it -> engine.common.heard(founder.id(), it));
        }
        LOG.log(
                System.Logger.Level.INFO,
                "Member {0} is in cluster {1} ({2}).",
                self.id(),
                context.name(),
                joined);
        return joined;
    }

    /// @param isJoining whether the autopilot has yet to admit this member. Only
    ///   `cluster.open-timeout` limits that wait.
    void awaitReady(boolean isJoining) {
        long begun = System.nanoTime();
        Duration limit = LEADER_LIMIT;
        while (engine.failStop.isRunning()) {
            if (isServed()) {
                parts.health.learnCapabilities();
                break;
            }
            long waited = System.nanoTime() - begun;
            Optional<String> refusal = parts.status.announcer().refusal();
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
                                + parts.status.requester().refusal().orElseGet(this::progress));
                waiting.requireTime();
            }
        }
        shown.join();
        end();
    }

    /// Whether this member has caught up with a leader and is fully admitted. Blocks briefly.
    private boolean isServed() {
        try {
            catchUp().get(50, TimeUnit.MILLISECONDS);
            // This member may be elected at any moment, and then needs the log time.
            parts.status
                    .otherLeader()
                    .map(parts.clock::askClock)
                    .ifPresent(CompletableFuture::join);
            if (parts.status.announcer().isKnown() && context.isMember()) {
                if (!awaitsVote()) {
                    return true;
                }
                life.advance(Phase.AWAITING_VOTE);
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
    private void end() {
        life.advance(life.canServe() || isCaughtUp() ? Phase.SERVING : Phase.CATCHING_UP);
    }

    /// Goes on catching up after an opening without a leader. Called periodically.
    void tick() {
        if (life.phase() == Phase.CATCHING_UP && isCaughtUp()) {
            life.advance(Phase.SERVING);
        }
    }

    private boolean isCaughtUp() {
        return catchUp().state() == Future.State.SUCCESS;
    }

    private CompletableFuture<Void> catchUp() {
        if (caughtUp == null || caughtUp.isCompletedExceptionally()) {
            caughtUp = parts.barrier.pass(Consistency.LEADER);
        }
        return caughtUp;
    }
}
