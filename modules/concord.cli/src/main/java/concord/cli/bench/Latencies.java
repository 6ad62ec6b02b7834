package concord.cli.bench;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;

/// A thread-safe latency histogram with a relative bucket width of at most 1/64. Values are capped
/// at two minutes.
final class Latencies {

    private static final int PRECISION_BITS = 6;
    private static final int LARGEST_BITS = 37;

    private final AtomicLongArray counts =
            new AtomicLongArray((LARGEST_BITS - PRECISION_BITS + 1) << PRECISION_BITS);
    private final LongAccumulator longest = new LongAccumulator(Math::max, 0);
    private final LongAdder errors = new LongAdder();

    void record(long nanos) {
        long counted = Math.clamp(nanos, 0, (1L << LARGEST_BITS) - 1);
        longest.accumulate(counted);
        counts.incrementAndGet(bucket(counted));
    }

    /// Counts a call that failed.
    void fail() {
        errors.increment();
    }

    long errors() {
        return errors.sum();
    }

    /// Returns the number of successful calls.
    long count() {
        long count = 0;
        for (int i = 0; i < counts.length(); i++) {
            count += counts.get(i);
        }
        return count;
    }

    /// Returns the maximum latency in milliseconds, or 0 if empty.
    double maxMillis() {
        return longest.get() / 1e6;
    }

    /// Returns a quantile, such as 0.99, in milliseconds, or 0 if empty.
    double millis(double share) {
        long rank = Math.max(1, (long) Math.ceil(share * count()));
        long seen = 0;
        for (int i = 0; i < counts.length(); i++) {
            seen += counts.get(i);
            if (seen >= rank) {
                return Math.min(longest.get(), highest(i)) / 1e6;
            }
        }
        return 0;
    }

    /// Up to 128 ns one bucket per nanosecond, then 64 buckets per power of two.
    private static int bucket(long nanos) {
        int shift = Math.max(0, 63 - PRECISION_BITS - Long.numberOfLeadingZeros(nanos | 1));
        return (shift << PRECISION_BITS) + (int) (nanos >>> shift);
    }

    private static long highest(int bucket) {
        int shift = Math.max(0, (bucket >> PRECISION_BITS) - 1);
        long lowest = ((long) bucket - ((long) shift << PRECISION_BITS)) << shift;
        return lowest + (1L << shift) - 1;
    }
}
