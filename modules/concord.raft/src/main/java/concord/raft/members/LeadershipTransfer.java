package concord.raft.members;

import concord.core.ConcordException;
import concord.raft.net.Followers;
import concord.raft.server.RaftMember;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;

/// Transfers leadership to another member. Ratis accepts no writes during a transfer, so attempts
/// are short and only target members that can take over.
public final class LeadershipTransfer {

    private static final Duration ATTEMPT = Duration.ofSeconds(2);

    /// How long to retry while the target responds: it may only be slow.
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /// How long to wait for an unresponsive or lagging target to recover.
    private static final Duration GRACE = Duration.ofSeconds(2);

    /// The maximum lag in entries: writes are blocked while the target catches up.
    private static final long MAX_LAG = 100;

    /// How long a closing leader tries to transfer leadership.
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(1);

    private static final long PAUSE_NANOS = 20_000_000;

    static final String SILENT = "does not answer";

    private final String node;
    private final RaftMember raft;
    private final Followers followers;
    private final Duration silence;
    private final ClusterMaintenance probes;

    /// @param silence the time after which a follower counts as unresponsive
    public LeadershipTransfer(
            String node,
            RaftMember raft,
            Followers followers,
            ClusterMaintenance probes,
            Duration silence) {
        this.node = node;
        this.raft = raft;
        this.followers = followers;
        this.probes = probes;
        this.silence = silence;
    }

    /// A follower's lag in committed entries; -1 if it is unresponsive or stalled.
    public long lag(String id) {
        return probes.health(id).isStalled()
                ? -1
                : followers.lag(id, raft.committedIndex(), silence);
    }

    /// The reason why writes would stall if they had to wait for a follower.
    Optional<String> problem(String id) {
        if (probes.health(id).isStalled()) {
            return Optional.of("is stalled");
        }
        long lag = lag(id);
        return lag >= 0 && lag <= MAX_LAG
                ? Optional.empty()
                : Optional.of(lag < 0 ? SILENT : "is " + lag + " entries behind");
    }

    /// Whether a member could vote and acknowledge a write now.
    public boolean isReady(String id) {
        return problem(id).isEmpty() && followers.canVote(id);
    }

    /// The best successor: the responsive member with the least lag.
    Optional<String> successor() {
        return successor(any -> true);
    }

    /// The best successor among some members.
    Optional<String> successor(Predicate<String> isEligible) {
        return raft.configuration().map(RaftConfiguration::getCurrentPeers).stream()
                .flatMap(Collection::stream)
                .map(RaftPeer::getId)
                .map(String::valueOf)
                .filter(id -> !id.equals(node) && isEligible.test(id) && lag(id) >= 0)
                .min(Comparator.comparingLong(this::lag));
    }

    /// Transfers leadership to a member.
    ///
    /// @throws ConcordException.Unavailable if the transfer failed, with the reason
    void handTo(String id) {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            awaitCaughtUp(id);
            try {
                MembershipReplies.await(
                        raft.transfer(id, ATTEMPT.toMillis()),
                        ATTEMPT.plusSeconds(1),
                        "the leadership transfer");
                return;
            } catch (ConcordException.Unavailable e) {
                if (raft.leads().isEmpty() || System.nanoTime() > end) {
                    throw e;
                }
            }
        }
    }

    /// Transfers leadership before closing, which spares the others an election timeout. Best
    /// effort: the member closes even if no other can lead.
    public void leave() {
        Optional<String> next = raft.leads().isPresent() ? successor() : Optional.empty();
        if (next.isEmpty()) {
            return;
        }
        CompletableFuture<Void> transfer = raft.transfer(next.get(), SHUTDOWN_TIMEOUT.toMillis());
        long end = System.nanoTime() + SHUTDOWN_TIMEOUT.toNanos();
        while (!transfer.isDone()
                && lag(next.get()) >= 0
                && System.nanoTime() < end
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(PAUSE_NANOS / 4);
        }
    }

    private void awaitCaughtUp(String id) {
        long end = System.nanoTime() + GRACE.toNanos();
        while (!id.equals(node) && raft.leads().isPresent()) {
            Optional<String> problem = problem(id);
            if (problem.isEmpty()) {
                return;
            }
            if (System.nanoTime() > end || Thread.currentThread().isInterrupted()) {
                throw new ConcordException.Unavailable(
                        id
                                + " "
                                + problem.get()
                                + ", so it cannot lead now and "
                                + node
                                + " remains the leader: check that "
                                + id
                                + " is running and has caught up, or choose another member");
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
