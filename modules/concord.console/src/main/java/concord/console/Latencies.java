package concord.console;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import org.jspecify.annotations.Nullable;

/// A lock-free histogram of the durations in one sampling interval. Each bucket is 10 % wider than
/// the one before, from a microsecond to about three minutes.
final class Latencies {

    private static final double GROWTH = 1.1;
    private static final double LOG_GROWTH = Math.log(GROWTH);
    private static final int BUCKETS = 200;

    /// One interval. The percentiles are null if nothing was recorded.
    record Summary(long count, @Nullable Long p50Micros, @Nullable Long p99Micros) {}

    private final AtomicLongArray counts = new AtomicLongArray(BUCKETS);

    void record(long nanos) {
        long bucket = Math.round(Math.log(nanos / 1e3) / LOG_GROWTH);
        counts.incrementAndGet(Math.clamp(bucket, 0, BUCKETS - 1));
    }

    /// Ends the interval and begins the next.
    Summary drain() {
        long[] drained = new long[BUCKETS];
        Arrays.setAll(drained, bucket -> counts.getAndSet(bucket, 0));
        long count = Arrays.stream(drained).sum();
        return count == 0
                ? new Summary(0, null, null)
                : new Summary(
                        count,
                        microsAt(drained, Math.ceilDiv(count, 2)),
                        microsAt(drained, Math.ceilDiv(count * 99, 100)));
    }

    private static long microsAt(long[] counts, long rank) {
        int bucket = 0;
        long seen = counts[0];
        while (seen < rank) {
            seen += counts[++bucket];
        }
        return Math.round(Math.pow(GROWTH, bucket));
    }
}
