package concord.raft.peer;

import concord.core.ConcordException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// The clock of membership, and its only way to sleep. An interrupt ends each wait, and stays set.
public interface Timing {

    /// The JVM's monotonic clock.
    Timing SYSTEM =
            new Timing() {
                @Override
                public long nanos() {
                    return System.nanoTime();
                }

                @Override
                public void sleep(Duration time) {
                    LockSupport.parkNanos(time.toNanos());
                }
            };

    /// The pause between two looks at local state.
    Duration POLL = Duration.ofMillis(10);

    /// The time since an arbitrary origin.
    long nanos();

    /// Sleeps for at most this time.
    void sleep(Duration time);

    /// Waits for a condition, and returns whether it has come true within the limit.
    default boolean await(Duration limit, BooleanSupplier condition) {
        long begun = nanos();
        while (!condition.getAsBoolean()) {
            if (isOver(begun, limit)) {
                return false;
            }
            sleep(POLL);
        }
        return true;
    }

    /// Repeats an attempt while it throws [ConcordException.Unavailable], and throws that at the
    /// limit.
    default <T> T retry(Duration limit, Duration pause, Supplier<T> attempt) {
        long begun = nanos();
        while (true) {
            try {
                return attempt.get();
            } catch (ConcordException.Unavailable e) {
                if (isOver(begun, limit)) {
                    throw e;
                }
            }
            sleep(pause);
        }
    }

    /// Whether a wait must end.
    default boolean isOver(long begunNanos, Duration limit) {
        return nanos() - begunNanos > limit.toNanos() || Thread.currentThread().isInterrupted();
    }
}
