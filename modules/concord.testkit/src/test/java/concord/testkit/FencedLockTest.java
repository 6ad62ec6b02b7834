package concord.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Range;
import concord.core.recipe.FencedLock;
import concord.core.recipe.Lock;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// `java.util.concurrent.locks.Lock` between processes.
class FencedLockTest {

    private final Concord concord = Concord.inMemory();
    private final java.util.concurrent.locks.Lock lock = ofAnotherProcess();

    private java.util.concurrent.locks.Lock ofAnotherProcess() {
        return new Lock(concord.store(), "job", Duration.ofSeconds(10)).forThreads();
    }

    @AfterEach
    void close() {
        concord.close();
    }

    @Test
    void oneThreadOfOneProcessHasItAndMayLockItAgain() throws Exception {
        lock.lock();
        assertTrue(lock.tryLock());
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertFalse(threads.submit(() -> lock.tryLock()).get());
            assertFalse(threads.submit(() -> ofAnotherProcess().tryLock()).get());
            lock.unlock();
            assertFalse(threads.submit(() -> ofAnotherProcess().tryLock()).get());
            lock.unlock();
            var other = ofAnotherProcess();
            assertTrue(other.tryLock(1, TimeUnit.SECONDS));
            other.unlock();
        }
        assertEquals(0, concord.store().count(Range.prefix("locks/")));
        assertThrows(IllegalMonitorStateException.class, lock::unlock);
    }

    @Test
    void aWaiterThatIsInterruptedLeavesNothingBehind() throws Exception {
        lock.lock();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> waits =
                    threads.submit(() -> {
                        assertThrows(
                                InterruptedException.class,
                                () -> ofAnotherProcess().lockInterruptibly());
                        return true;
                    });
            Await.until("a waiter", () -> concord.store().count(Range.prefix("locks/")) == 2);
            waits.cancel(true);
            Await.until("one place", () -> concord.store().count(Range.prefix("locks/")) == 1);
        }
        lock.unlock();
    }

    @Test
    void unlockingSaysThatTheLockWasLost() throws Exception {
        Duration ttl = Duration.ofMillis(300);
        var shortLived = new Lock(concord.store(), "short", ttl).forThreads();
        assertTrue(shortLived.tryLock());
        concord.store().leases().list().forEach(it -> concord.store().leases().revoke(it.id()));
        Thread.sleep(ttl); // after which no keep-alive can have been answered
        assertThrows(IllegalStateException.class, shortLived::unlock);
        assertTrue(shortLived.tryLock());
        shortLived.unlock();
    }

    @Test
    void theHolderKnowsItsTokenAndWhetherItStillHolds() throws Exception {
        FencedLock fenced = new Lock(concord.store(), "job", Duration.ofSeconds(10)).forThreads();
        assertFalse(fenced.isHeld());
        assertThrows(IllegalMonitorStateException.class, fenced::token);
        assertTrue(fenced.tryLock());
        long first = fenced.token();
        assertTrue(fenced.isHeld());
        assertFalse(CompletableFuture.supplyAsync(fenced::isHeld).get(), "another thread");

        concord.store().deleteRange(Range.prefix("locks/"));
        Await.until("the loss", () -> !fenced.isHeld());
        assertThrows(IllegalStateException.class, fenced::unlock);
        assertTrue(fenced.tryLock());
        assertTrue(fenced.token() > first);
        fenced.unlock();
    }

    @Test
    void aProgramOfRelease01StillLinks() throws ReflectiveOperationException {
        var type = MethodType.methodType(java.util.concurrent.locks.Lock.class);
        assertEquals(
                type.returnType(),
                MethodHandles.lookup()
                        .findVirtual(Lock.class, "forThreads", type)
                        .type()
                        .returnType());
    }
}
