package concord.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// The time allowed for an operation, including retries.
///
/// @param startNanos when the operation started
/// @param timeout how long it may take
record Budget(long startNanos, Duration timeout) {

    /// Returns a budget that starts now.
    static Budget of(Duration timeout) {
        return new Budget(System.nanoTime(), timeout);
    }

    /// Returns the remaining time; zero or negative once it is used up.
    long leftNanos() {
        long all = Math.min(TimeUnit.NANOSECONDS.convert(timeout), Long.MAX_VALUE / 4);
        return all - (System.nanoTime() - startNanos);
    }
}
