package concord.testkit;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Polls for conditions that have no notification.
public final class Await {

    /// The default timeout, generous enough for a busy machine.
    public static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final long PAUSE_NANOS = 5_000_000;

    private Await() {}

    /// Waits up to [#PATIENCE] for a condition.
    ///
    /// @param what describes the condition in the failure message
    /// @throws AssertionError on timeout
    public static void until(String what, BooleanSupplier condition) {
        until(() -> what, PATIENCE, condition);
    }

    /// Waits up to the given timeout for a condition.
    ///
    /// @param what describes the condition; evaluated only on failure
    /// @throws AssertionError on timeout or interruption
    public static void until(Supplier<String> what, Duration patience, BooleanSupplier condition) {
        long end = System.nanoTime() + patience.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("not within " + patience + ": " + what.get());
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("interrupted while waiting: " + what.get());
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
