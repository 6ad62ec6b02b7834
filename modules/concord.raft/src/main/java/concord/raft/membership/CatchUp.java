package concord.raft.membership;

import concord.core.ConcordException;
import concord.core.log.QueuedLogger;
import concord.raft.life.Lifecycle;
import concord.raft.life.Lifecycle.Phase;
import concord.raft.life.Timing;
import concord.raft.life.Timing.Deadline;
import concord.raft.membership.members.AddressAnnouncer;
import concord.raft.membership.members.ClockSync;
import concord.raft.membership.members.JoinRequester;
import concord.raft.membership.members.MemberHealth;
import concord.raft.peer.Waiting;
import concord.raft.replication.ClusterContext;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The end of a start: waits until a leader serves this member and it has applied the log. A member
/// that opens without a leader goes on catching up in the background.
final class CatchUp {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");

    /// How long a restarted member waits for a leader. It opens even without a leader, since it may
    /// be the first to restart.
    private static final Duration LEADER_LIMIT = Duration.ofSeconds(5);

    /// How long a member waits whose new address the leader refuses. The first checks of a good
    /// address can fail, because the leader's connection to it is broken or its route is new.
    private static final Duration REFUSAL_LIMIT = Duration.ofSeconds(15);

    /// A join that takes longer is reported.
    private static final Duration QUIET = Duration.ofSeconds(1);

    private final boolean mayVote;
    private final ClusterContext context;
    private final Lifecycle life;
    private final MemberHealth health;
    private final ClockSync clock;
    private final AddressAnnouncer announcer;
    private final JoinRequester requester;
    private final Supplier<CompletableFuture<Void>> barrier;

    /// The opening thread uses it until [Phase#CATCHING_UP], and the maintenance from then on.
    private @Nullable CompletableFuture<Void> caughtUp;

    /// @param mayVote false with `cluster.learner`
    /// @param barrier completes once this member has applied what the leader has committed
    CatchUp(
            boolean mayVote,
            ClusterContext context,
            Lifecycle life,
            MemberHealth health,
            ClockSync clock,
            AddressAnnouncer announcer,
            JoinRequester requester,
            Supplier<CompletableFuture<Void>> barrier) {
        this.mayVote = mayVote;
        this.context = context;
        this.life = life;
        this.health = health;
        this.clock = clock;
        this.announcer = announcer;
        this.requester = requester;
        this.barrier = barrier;
    }

    /// Blocks until a leader serves this member, or until it should open without one.
    ///
    /// @param isJoining whether the autopilot has yet to admit this member. Only
    ///   `cluster.open-timeout` limits that wait.
    /// @param isRunning ends the wait if the member stops
    void await(boolean isJoining, Waiting waiting, BooleanSupplier isRunning) {
        var quiet = new Deadline(QUIET);
        var refused = new Deadline(REFUSAL_LIMIT);
        var limit = new Deadline(LEADER_LIMIT);
        while (isRunning.getAsBoolean()) {
            if (isServed()) {
                return;
            }

            Optional<String> refusal = announcer.refusal();
            if (refusal.isPresent()) {
                limit = refused;
            }
            if (!isJoining && limit.hasPassed()) {
                health.learnCapabilities();
                openWithoutLeader(refusal);
                return;
            } else if (isJoining && quiet.hasPassed()) {
                waiting.say(
                        "Waiting to join cluster "
                                + context.name()
                                + ": "
                                + requester.refusal().orElseGet(() -> progress(waiting)));
                waiting.requireTime();
            }
        }
    }

    /// Whether this member has caught up with a leader and is fully admitted. Blocks briefly.
    private boolean isServed() {
        try {
            catchUp().get(50, TimeUnit.MILLISECONDS);
            // This member may be elected at any moment, and then needs the log time.
            health.otherLeader().map(clock::askClock).ifPresent(CompletableFuture::join);
            if (announcer.isKnown() && context.isMember()) {
                if (!life.canServe()) {
                    health.learnCapabilities(); // it may refuse, so it precedes the vote
                }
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
                context.self().id());
    }

    /// Only a long wait without a leader gets the advice for a cluster that is gone.
    private String progress(Waiting waiting) {
        boolean isContacted = context.term() > 0;
        String progress =
                isContacted
                        ? "this member is catching up."
                        : "no leader has contacted " + context.self() + " yet.";
        if (health.otherLeader().isPresent() || !waiting.isLong()) {
            return progress;
        }
        return progress
                + " If the cluster is gone for good, "
                + (isContacted ? "see concord cluster recover, or empty data.dir and " : "")
                + "restart this member.";
    }

    private boolean awaitsVote() {
        return context.configuration()
                .newest()
                .filter(it -> it.members().awaitsVote(context.self().id()))
                .isPresent();
    }

    /// Records that the member has opened, with or without a leader.
    ///
    /// @throws ConcordException.OpenFailed if it votes in spite of `cluster.learner`
    void end() {
        if (!mayVote && context.members().votes()) {
            throw new ConcordException.OpenFailed(
                    ("cluster.learner is on, but %s is a voter; turn it off, or run 'concord cluster"
                                    + " remove %<s' and let this member join with an empty data.dir")
                            .formatted(context.self().id()));
        }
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
            caughtUp = barrier.get();
        }
        return caughtUp;
    }
}
