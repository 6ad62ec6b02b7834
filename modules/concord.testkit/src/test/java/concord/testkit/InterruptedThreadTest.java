package concord.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.recipe.Lock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Test;

/// A lock for threads treats the interrupt flag as the JDK's does.
class InterruptedThreadTest {

    /// Returns the result of a call that begins with the flag set, and the flag after it.
    private static String interrupted(Callable<Boolean> call) throws Exception {
        Thread.currentThread().interrupt();
        String result;
        try {
            result = call.call().toString();
        } catch (InterruptedException e) {
            result = "thrown";
        }
        return result + " " + Thread.interrupted();
    }

    private static List<String> outcomes(java.util.concurrent.locks.Lock lock) throws Exception {
        return List.of(
                interrupted(() -> lock.tryLock(0, TimeUnit.SECONDS)),
                interrupted(lock::tryLock),
                interrupted(lock::tryLock));
    }

    @Test
    void onlyAnAttemptWithATimeoutIsInterrupted() throws Exception {
        try (Concord concord = Concord.inMemory()) {
            Lock lock = new Lock(concord.store(), "job", Duration.ofMinutes(1));

            assertEquals(outcomes(new ReentrantLock()), outcomes(lock.forThreads()));

            assertTrue(lock.holder().isPresent());
            assertEquals("false true", interrupted(lock.forThreads()::tryLock));
        }
    }
}
