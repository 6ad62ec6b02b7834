package concord.core.hold;

import java.util.concurrent.ThreadLocalRandom;

/// The pauses between failed attempts. They double up to a second, and are random, so that the
/// instances do not all return at once after an outage. One thread at a time uses it.
public final class Backoff {

    private static final long FIRST_NANOS = 100_000_000;
    private static final long LONGEST_NANOS = 1_000_000_000;

    private long limitNanos = FIRST_NANOS;

    /// Begins with the shortest pause.
    public Backoff() {}

    /// Returns the next pause.
    public long nextNanos() {
        long nanos = ThreadLocalRandom.current().nextLong(limitNanos / 2, limitNanos);
        limitNanos = Math.min(2 * limitNanos, LONGEST_NANOS);
        return nanos;
    }

    /// Makes the next pause the shortest again.
    public void reset() {
        limitNanos = FIRST_NANOS;
    }
}
