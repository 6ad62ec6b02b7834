package concord.core.value;

import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAccumulator;

/// A thread-safe latency histogram with a relative bucket width of at most 1/64. Values are capped
/// at two minutes.
public final class Latencies {

    private static final int PRECISION_BITS = 6;
    private static final int LARGEST_BITS = 37;

    private final AtomicLongArray counts =
            new AtomicLongArray((LARGEST_BITS - PRECISION_BITS + 1) << PRECISION_BITS);
    private final LongAccumulator longest = new LongAccumulator(Math::max, 0);

    /// Creates an empty histogram.
    public Latencies() {}

    /// Adds a duration.
    public void record(long nanos) {
        long counted = Math.clamp(nanos, 0, (1L << LARGEST_BITS) - 1);
        longest.accumulate(counted);
        counts.incrementAndGet(bucket(counted));
    }

    /// Moves the counts to a new histogram, and loses none that is recorded meanwhile. Both
    /// histograms keep the maximum.
    public Latencies drain() {
        Latencies drained = new Latencies();
        for (int i = 0; i < counts.length(); i++) {
            if (counts.get(i) > 0) {
                drained.counts.set(i, counts.getAndSet(i, 0));
            }
        }
        drained.longest.accumulate(longest.get());
        return drained;
    }

    /// Returns the number of durations.
    public long count() {
        long count = 0;
        for (int i = 0; i < counts.length(); i++) {
            count += counts.get(i);
        }
        return count;
    }

    /// Returns the maximum latency in milliseconds, or 0 if empty.
    public double maxMillis() {
        return longest.get() / 1e6;
    }

    /// Returns a quantile, such as 0.99, in milliseconds, or 0 if empty.
    public double millis(double share) {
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
