package concord.testkit;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Store;
import concord.core.recipe.Claim;
import concord.core.recipe.Election;
import concord.core.recipe.FencedLock;
import concord.core.recipe.Lock;
import concord.core.recipe.ReadWriteLock;
import concord.core.recipe.Semaphore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// A lock that is taken from a stuck holder is free for the other threads of the holder's process.
class BrokenLockTest {

    private static final Duration NEVER = Duration.ofHours(1);
    private static final long PATIENCE_SECONDS = 10;

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();
    private final FencedLock lock = new Lock(store, "job", NEVER).forThreads();

    /// A thread that does nothing between the calls that a test gives it.
    private final ExecutorService stuck = Executors.newSingleThreadExecutor();

    enum Cure {
        DELETE_THE_KEY,
        REVOKE_THE_LEASE
    }

    @AfterEach
    void close() {
        stuck.shutdownNow();
        concord.close();
    }

    private void breakLock(Cure cure) {
        Claim holder = Claim.list(store, "").getFirst();
        switch (cure) {
            case DELETE_THE_KEY -> assertTrue(holder.revoke(store));
            case REVOKE_THE_LEASE -> store.leases().revoke(holder.entry().lease().orElseThrow());
        }
    }

    private <T> T onStuckThread(Callable<T> call) throws Exception {
        return stuck.submit(call).get();
    }

    private Throwable failureOnStuckThread(Runnable call) {
        return requireNonNull(
                assertThrows(ExecutionException.class, stuck.submit(call)::get).getCause());
    }

    private static boolean tryPatiently(FencedLock lock) throws InterruptedException {
        return lock.tryLock(PATIENCE_SECONDS, SECONDS);
    }

    @ParameterizedTest
    @EnumSource
    void theNextThreadAcquiresAndTheStuckOneCannotTouchItsHold(Cure cure) throws Exception {
        stuck.submit(lock::lock).get();
        stuck.submit(lock::lock).get(); // the inner hold
        long stale = onStuckThread(lock::token);
        assertFalse(lock.tryLock());

        breakLock(cure);
        assertTrue(tryPatiently(lock));
        long token = lock.token();
        assertTrue(token > stale);

        assertFalse(onStuckThread(lock::isHeld));
        assertEquals(stale, onStuckThread(lock::token));
        assertInstanceOf(IllegalStateException.class, failureOnStuckThread(lock::lock));
        stuck.submit(lock::unlock).get(); // the inner hold
        assertInstanceOf(IllegalStateException.class, failureOnStuckThread(lock::unlock));
        assertInstanceOf(IllegalMonitorStateException.class, failureOnStuckThread(lock::unlock));

        long revision = concord.status().revision();
        assertFalse(onStuckThread(() -> lock.tryLock()));
        assertEquals(revision, concord.status().revision(), "a second thread got to the store");
        assertTrue(lock.isHeld());
        assertEquals(List.of(token), Claim.list(store, "").stream().map(Claim::token).toList());

        lock.unlock();
        assertTrue(onStuckThread(() -> lock.tryLock() && lock.token() > token));
    }

    @Test
    void aThreadThatAlreadyWaitsAcquires() throws Exception {
        assertTrue(lock.tryLock());
        Thread waiter = onStuckThread(Thread::currentThread);
        var acquired = stuck.submit(() -> tryPatiently(lock));
        Await.until("a waiter", () -> waiter.getState() == Thread.State.TIMED_WAITING);
        breakLock(Cure.DELETE_THE_KEY);
        assertTrue(acquired.get());
    }

    @Test
    @Tag("long")
    void theLockOfAThreadThatHasEndedStaysHeldWithAWarningUntilItIsBroken() throws Exception {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger("concord");
        log.setFilter(line -> warnings.add(line.getMessage()));
        try {
            FencedLock left = new Lock(store, "left", Duration.ofSeconds(6)).forThreads();
            Thread.ofPlatform().name("forgetful").start(left::lock).join();
            Await.until(
                    "the warning",
                    () -> warnings.stream().anyMatch(it -> it.matches(".*forgetful.*'left'.*")));
            assertFalse(left.tryLock());
            assertEquals(1, Claim.list(store, "left").size());

            breakLock(Cure.DELETE_THE_KEY);
            assertTrue(tryPatiently(left));
            left.unlock();
        } finally {
            log.setFilter(null);
        }
    }

    @Test
    void theOtherRecipesKeepNothingForAHolderThatIsBroken() throws Exception {
        List<Function<Duration, Optional<? extends AutoCloseable>>> recipes =
                List.of(
                        new Lock(store, "job", NEVER)::acquire,
                        new ReadWriteLock(store, "job", NEVER)::write,
                        new Semaphore(store, "job", 1, NEVER)::acquire,
                        time -> new Election(store, "job", NEVER).campaign("candidate", time));
        for (var recipe : recipes) {
            AutoCloseable broken = recipe.apply(Duration.ZERO).orElseThrow();
            breakLock(Cure.DELETE_THE_KEY);
            try (AutoCloseable _ = recipe.apply(Duration.ZERO).orElseThrow()) {
                broken.close();
                assertEquals(Optional.empty(), recipe.apply(Duration.ZERO));
            }
        }
    }
}
