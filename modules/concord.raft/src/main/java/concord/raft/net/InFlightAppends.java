package concord.raft.net;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// The entries sent to a follower and not yet acknowledged.
///
/// Confined to the sender thread, except for [#transferNanos].
final class InFlightAppends {

    /// The slowest supported link, in bytes per second: 2 Mbit/s.
    private static final long SLOWEST_LINK = 256 << 10;

    /// The time allowed for a follower's reply, on top of the transfer time.
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(3);

    /// Sending pauses at this many bytes in flight: a backlog on a slow link delays heartbeats, and
    /// the follower would stand for election.
    private static final long WINDOW_BYTES = 1 << 20;

    private record Sent(long last, long bytes) {}

    private final Deque<Sent> sent = new ArrayDeque<>();
    private final AtomicLong bytes = new AtomicLong();
    private long newest;
    private boolean isRepeated;

    /// Records sent entries.
    ///
    /// @param last the index of the last of them
    void add(long last, long length, long nanoTime) {
        sent.add(new Sent(last, length));
        bytes.addAndGet(length);
        newest = nanoTime;
    }

    /// Drops entries that were acknowledged or are to be resent.
    ///
    /// @param match the last index that the follower has acknowledged
    /// @param next the next index to send
    void update(long match, long next) {
        while (!sent.isEmpty() && sent.getFirst().last() <= match) {
            bytes.addAndGet(-sent.removeFirst().bytes());
            isRepeated = false;
        }
        while (!sent.isEmpty() && sent.getLast().last() >= next) {
            bytes.addAndGet(-sent.removeLast().bytes());
            isRepeated = true;
        }
    }

    /// Drops all entries, because the connection has lost them.
    void clear() {
        sent.clear();
        bytes.set(0);
        isRepeated = false;
    }

    boolean isEmpty() {
        return sent.isEmpty();
    }

    boolean isEnough() {
        return bytes.get() >= WINDOW_BYTES;
    }

    /// The time that the slowest link needs for the entries.
    long transferNanos() {
        return TimeUnit.SECONDS.toNanos(bytes.get()) / SLOWEST_LINK;
    }

    /// Whether even the slowest link would have delivered the entries by now, so they must be lost.
    boolean isOverdue(long nanoTime) {
        return !sent.isEmpty() && nanoTime - newest > ANSWER_NANOS + transferNanos();
    }

    /// Whether resent entries are overdue too, which means that the connection delivers nothing.
    boolean isStuck(long nanoTime) {
        return isRepeated && isOverdue(nanoTime);
    }
}
