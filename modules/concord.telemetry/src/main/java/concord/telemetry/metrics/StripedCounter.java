package concord.telemetry.metrics;

import java.util.concurrent.atomic.AtomicLongArray;

/// An exact counter with low contention. Threads are spread over stripes, each on its own cache
/// lines.
final class StripedCounter {

    private static final int STRIPES = 16;

    /// Two cache lines of longs, because processors prefetch the adjacent line.
    private static final int STEP = 16;

    private final AtomicLongArray stripes = new AtomicLongArray((STRIPES + 1) * STEP);

    /// Increments the counter.
    ///
    /// @return the previous value of this thread's stripe
    long next() {
        // The first stripe avoids the cache line of the array length, which every access reads.
        int thread = (int) Thread.currentThread().threadId() & STRIPES - 1;
        return stripes.getAndIncrement(thread * STEP + STEP);
    }

    long sum() {
        long sum = 0;
        for (int i = STEP; i < stripes.length(); i += STEP) {
            sum += stripes.get(i);
        }
        return sum;
    }
}
