package concord.core;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Waits for another thread. PIT shortens the limit, since many mutants make such a wait endless.
public final class Eventually {

    public static final Duration LIMIT = Duration.ofSeconds(Long.getLong("wait.seconds", 30));

    private Eventually() {}

    /// Fails unless a condition comes true.
    public static void await(BooleanSupplier condition) {
        long begun = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertTrue(
                    System.nanoTime() - begun < LIMIT.toNanos(), "the condition has not come true");
            LockSupport.parkNanos(50_000);
        }
    }

    /// Fails unless a future succeeds.
    public static <T> T resultOf(Future<T> future) {
        await(future::isDone);
        return future.resultNow();
    }
}
