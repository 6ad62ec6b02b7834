package concord.raft;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.raft.bootstrap.Waiting;
import concord.raft.members.AddressAnnouncer;
import concord.raft.members.ClusterMaintenance;
import concord.raft.members.ClusterView;
import concord.raft.peer.Peer;
import concord.raft.read.ReadBarrier;
import concord.raft.server.Membership;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The last step of a cluster member's start: it waits until a leader serves it, and it has caught
/// up.
final class Opening {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    /// How long a known member waits. It opens even without a leader, since it may be the first to
    /// restart.
    private static final long LEADER_LIMIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /// A join that takes longer is reported.
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long PAUSE_MILLIS = 10;

    private final Peer self;
    private final ClusterView view;
    private final ReadBarrier barrier;
    private final ClusterMaintenance maintenance;
    private final AddressAnnouncer announcer;
    private final long begunNanos = System.nanoTime();
    private @Nullable CompletableFuture<Void> caughtUp;
    private boolean hasEnded;
    private volatile boolean canServe;

    Opening(
            Peer self,
            ClusterView view,
            ReadBarrier barrier,
            ClusterMaintenance maintenance,
            AddressAnnouncer announcer) {
        this.self = self;
        this.view = view;
        this.barrier = barrier;
        this.maintenance = maintenance;
        this.announcer = announcer;
    }

    /// Waits a limited time for a leader.
    ///
    /// @param stopped supplies the reason the member stopped, or null while it runs
    /// @return whether a leader serves this member
    boolean awaitLeader(Supplier<@Nullable String> stopped) {
        while (stopped.get() == null && System.nanoTime() - begunNanos < LEADER_LIMIT_NANOS) {
            if (isServed()) {
                return true;
            }
        }
        if (stopped.get() != null) {
            return false;
        }
        announcer
                .refusal()
                .ifPresent(why -> {
                    throw new ConcordException.OpenFailed(why);
                });
        LOG.log(
                System.Logger.Level.WARNING,
                "Member {0} started without a leader: it serves only eventual reads"
                        + " until a majority of the members is reachable.",
                self.id());
        return false;
    }

    /// For a member that the autopilot has yet to admit. Only `waiting` limits the time.
    ///
    /// @param refusal the leader's reason for not admitting it
    boolean awaitAdmission(
            String cluster,
            Waiting waiting,
            Supplier<Optional<String>> refusal,
            Supplier<@Nullable String> stopped) {
        while (stopped.get() == null) {
            if (isServed()) {
                return true;
            }
            if (System.nanoTime() - begunNanos > QUIET_NANOS) {
                waiting.say(
                        "Waiting to join cluster "
                                + cluster
                                + ": "
                                + refusal.get().orElseGet(this::progress));
                waiting.requireTime();
            }
        }
        return false;
    }

    private String progress() {
        return view.raft().term() > 0
                ? "this member is catching up. If the cluster is gone for good, see concord cluster recover,"
                        + " or empty data.dir and restart this member."
                : "no leader has contacted "
                        + self
                        + " yet. If the cluster is gone for good, restart this member.";
    }

    private boolean awaitsVote() {
        return view.raft()
                .configuration()
                .filter(it -> Membership.of(it).awaitsVote(self.id()))
                .isPresent();
    }

    /// Records that the member has opened, with or without a leader.
    synchronized void end() {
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

    /// Waits briefly.
    private boolean isServed() {
        try {
            catchUp().get(50, TimeUnit.MILLISECONDS);
            // This member may be elected at any moment, and then needs the log time.
            view.otherLeader().map(maintenance::askClock).ifPresent(CompletableFuture::join);
            if (announcer.isKnown() && view.isMember()) {
                if (!awaitsVote()) {
                    return true;
                }
                canServe = true;
            }
            Thread.sleep(PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConcordException.OpenFailed("interrupted while opening", e);
        } catch (ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.TRACE, "no leader yet", e);
        }
        return false;
    }
}
