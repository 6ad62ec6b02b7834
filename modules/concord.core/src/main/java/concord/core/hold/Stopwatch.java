package concord.core.hold;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;

/// Measures time by both clocks. The monotonic one stands still while the machine is suspended, and
/// the wall clock can be stepped.
public record Stopwatch(Background clocks, long startMillis, long startNanos) {

    /// Starts a stopwatch now.
    public static Stopwatch start(Background clocks) {
        return new Stopwatch(clocks, clocks.wallMillis(), clocks.nanoTime());
    }

    /// Returns a stopwatch on the same clocks that starts now.
    public Stopwatch restarted() {
        return start(clocks);
    }

    /// Returns the time that has certainly passed.
    public long leastNanos() {
        return clocks.nanoTime() - startNanos;
    }

    /// Whether this much time has certainly passed.
    public boolean shows(Duration time) {
        return leastNanos() >= NANOSECONDS.convert(time);
    }

    /// Returns the time that may have passed. A wall clock that was set back counts by the size of
    /// the step, because such a step can hide a suspend.
    public long mostNanos() {
        return Math.max(
                leastNanos(), MILLISECONDS.toNanos(Math.abs(clocks.wallMillis() - startMillis)));
    }
}
