package concord.raft;

import concord.core.ConcordException;
import concord.raft.net.Followers;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;

/// Hands leadership to another member. Ratis accepts no write while it does, so a member that could
/// not take it is not even asked, and an attempt is short.
final class Succession {

    private static final Duration ATTEMPT = Duration.ofSeconds(2);

    /// How long attempts are repeated while the other member is there: it may only be slow.
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /// How long a member that is not heard, or too far behind, may take to change that.
    private static final Duration GRACE = Duration.ofSeconds(2);

    /// In entries: what it lacks is sent to it while no write is accepted.
    private static final long MAX_LAG = 100;

    /// How long a member that closes tries to hand over.
    private static final Duration FAREWELL = Duration.ofSeconds(1);

    private static final long PAUSE_NANOS = 20_000_000;

    private final String node;
    private final RaftMember raft;
    private final Followers followers;
    private final Duration silence;

    /// @param silence after how long a follower counts as one that does not answer
    Succession(String node, RaftMember raft, Followers followers, Duration silence) {
        this.node = node;
        this.raft = raft;
        this.followers = followers;
        this.silence = silence;
    }

    /// How many committed entries a follower lacks; -1 when it does not answer.
    long lag(String id) {
        return followers.lag(id, raft.committedIndex(), silence);
    }

    /// The member that is to lead when this one goes: of those that answer the one that lacks
    /// least.
    Optional<String> successor() {
        return raft.configuration().map(RaftConfiguration::getCurrentPeers).stream()
                .flatMap(Collection::stream)
                .map(RaftPeer::getId)
                .map(String::valueOf)
                .filter(id -> !id.equals(node) && lag(id) >= 0)
                .min(Comparator.comparingLong(this::lag));
    }

    /// Hands leadership to a member.
    ///
    /// @throws ConcordException.Unavailable when it did not come about, with the reason
    void handTo(String id) {
        long end = System.nanoTime() + LIMIT.toNanos();
        while (true) {
            awaitFit(id);
            try {
                Answers.await(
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

    /// Hands over because this member closes, so that the others need not notice that it is gone.
    /// It closes all the same when no other member can lead.
    void leave() {
        Optional<String> next = raft.leads().isPresent() ? successor() : Optional.empty();
        if (next.isEmpty()) {
            return;
        }
        CompletableFuture<Void> transfer = raft.transfer(next.get(), FAREWELL.toMillis());
        long end = System.nanoTime() + FAREWELL.toNanos();
        while (!transfer.isDone()
                && lag(next.get()) >= 0
                && System.nanoTime() < end
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(PAUSE_NANOS / 4);
        }
    }

    private void awaitFit(String id) {
        long end = System.nanoTime() + GRACE.toNanos();
        while (!id.equals(node) && raft.leads().isPresent()) {
            long lag = lag(id);
            if (lag >= 0 && lag <= MAX_LAG) {
                return;
            }
            if (System.nanoTime() > end || Thread.currentThread().isInterrupted()) {
                throw new ConcordException.Unavailable(
                        id
                                + (lag < 0 ? " does not answer" : " is " + lag + " entries behind")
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
