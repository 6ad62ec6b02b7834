package concord.reliability.client;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Polls for conditions.
public final class Waiting {

    private static final long STEP_NANOS = 20_000_000;

    private Waiting() {}

    /// Waits for a condition.
    ///
    /// @return false on timeout
    public static boolean until(BooleanSupplier condition, Duration limit) {
        long end = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            LockSupport.parkNanos(STEP_NANOS);
        }
        return true;
    }

    /// Waits for a value.
    ///
    /// @return empty on timeout
    public static <T> Optional<T> forValue(Supplier<Optional<T>> source, Duration limit) {
        AtomicReference<Optional<T>> found = new AtomicReference<>(Optional.empty());
        until(
                () -> {
                    found.set(source.get());
                    return found.get().isPresent();
                },
                limit);
        return found.get();
    }

    /// Sleeps for a scheduled time.
    public static void pass(Duration time) {
        until(() -> false, time);
    }
}
