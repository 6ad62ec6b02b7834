package concord.shedlock;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// ShedLock's own executor on a store, without a framework.
class ConcordLockProviderTest {

    private final Concord concord = Concord.inMemory();
    private final LockProvider provider = new ConcordLockProvider(concord.store());

    @AfterEach
    void close() {
        concord.close();
    }

    private static LockConfiguration task(Duration atLeast) {
        return new LockConfiguration(Instant.now(), "report", Duration.ofMinutes(5), atLeast);
    }

    @Test
    void aTaskRunsOnceInItsMinimumTime() {
        AtomicInteger runs = new AtomicInteger();
        Runnable report = runs::incrementAndGet;
        for (int instance = 0; instance < 3; instance++) {
            new DefaultLockingTaskExecutor(new ConcordLockProvider(concord.store()))
                    .executeWithLock(report, task(Duration.ofMinutes(1)));
        }
        assertEquals(1, runs.get());
    }

    @Test
    void aHolderThatHasLostItsLockLeavesTheNextOneAlone() {
        SimpleLock first = provider.lock(task(Duration.ZERO)).orElseThrow();
        concord.store().delete("shedlock/report"); // as if it had expired
        SimpleLock second = provider.lock(task(Duration.ZERO)).orElseThrow();
        first.unlock();
        assertTrue(provider.lock(task(Duration.ZERO)).isEmpty());
        second.unlock();
        assertTrue(provider.lock(task(Duration.ZERO)).isPresent());
    }

    @Test
    void theMinimumTimeCountsFromALockThatWasGrantedLate() {
        Instant asked = Instant.now().minus(Duration.ofMinutes(2));
        provider.lock(
                        new LockConfiguration(
                                asked, "report", Duration.ofMinutes(5), Duration.ofMinutes(1)))
                .orElseThrow()
                .unlock();
        assertTrue(provider.lock(task(Duration.ZERO)).isEmpty());
    }
}
