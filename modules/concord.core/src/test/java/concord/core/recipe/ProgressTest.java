package concord.core.recipe;

import static concord.core.Eventually.await;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Change;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Range;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.request.Context;
import concord.core.request.LeaseRequest;
import concord.core.request.Request;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Waiters get their turn, end with their time and harm no holder, whatever their store does.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProgressTest {

    /// Longer than a test may take.
    private static final Duration NEVER = Duration.ofHours(1);

    private static final Duration BRIEF = Duration.ofMillis(300);

    enum Recipe {
        LOCK,
        WRITER,
        SEMAPHORE,
        ELECTION;

        Optional<? extends AutoCloseable> acquire(Store store, Duration patience) {
            return switch (this) {
                case LOCK -> new Lock(store, "job", NEVER).acquire(patience);
                case WRITER -> new ReadWriteLock(store, "job", NEVER).write(patience);
                case SEMAPHORE -> new Semaphore(store, "job", 1, NEVER).acquire(patience);
                case ELECTION -> new Election(store, "job", NEVER).campaign("a", patience);
            };
        }
    }

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store().timeout(NEVER);
    private final AtomicBoolean isPaused = new AtomicBoolean();
    private final CountDownLatch resumed = new CountDownLatch(1);
    private final Set<Thread> stuck = ConcurrentHashMap.newKeySet();
    private final Store pausable = Intercepted.store(store, this::hangIfPaused);

    @AfterEach
    void close() {
        resumed.countDown();
        concord.close();
    }

    private void hangIfPaused(Request<?> request, Context context) {
        if (isPaused.get()) {
            stuck.add(Thread.currentThread());
            hang(context);
        }
    }

    private void hang(Context context) {
        try {
            if (!resumed.await(context.timeout().toNanos(), NANOSECONDS)) {
                throw ConcordException.Timeout.ofRead(context.timeout());
            }
        } catch (InterruptedException e) {
            throw Deadline.interrupted(e);
        }
    }

    private static <T> FutureTask<T> start(Callable<T> call) {
        return Caller.start(call).result();
    }

    private List<Entry> entries() {
        return store.list(Range.all()).entries();
    }

    /// Returns a store whose watches never deliver.
    private Store silent() {
        return (Store)
                Proxy.newProxyInstance(
                        Store.class.getClassLoader(),
                        new Class<?>[] {Store.class},
                        (_, method, arguments) ->
                                method.getName().equals("watch")
                                        ? store.watch(Watch.key("never written"))
                                        : method.invoke(store, arguments));
    }

    /// A lone waiter of a lock watches one key; the waiters of a semaphore watch the queue.
    @Test
    @Tag("long")
    void noWaiterTrustsItsWatchAlone() throws Exception {
        Lock.Held lock = new Lock(store, "job", NEVER).acquire(NEVER).orElseThrow();
        var pool = new Semaphore(store, "job", 2, NEVER);
        Semaphore.Permit permit = pool.acquire(NEVER).orElseThrow();
        var _ = pool.acquire(NEVER);
        List<FutureTask<Boolean>> waiters =
                List.of(
                        start(() -> new Lock(silent(), "job", NEVER).acquire(NEVER).isPresent()),
                        start(() ->
                                new Semaphore(silent(), "job", 2, NEVER)
                                        .acquire(NEVER)
                                        .isPresent()),
                        start(() -> new Barrier(silent(), "job", 2, NEVER).await(NEVER)));
        await(() -> concord.spi().vitals().watchers() == 6); // the holders watch too

        lock.close();
        permit.close();
        assertTrue(new Barrier(store, "job", 2, NEVER).await(NEVER));

        for (FutureTask<Boolean> waiter : waiters) {
            assertTrue(waiter.get());
        }
    }

    /// Views with different timeouts are still one process, and revocations may be slow.
    @ParameterizedTest
    @EnumSource
    void aCrowdThatTimesOutTogetherHasAtMost64Places(Recipe recipe) throws Exception {
        var _ = recipe.acquire(store, NEVER).orElseThrow();
        Store slow =
                Intercepted.store(
                        store,
                        (request, _) -> {
                            if (request instanceof LeaseRequest.Revoke) {
                                LockSupport.parkNanos(50_000_000);
                            }
                        });
        try (Watcher queue = store.watch(Watch.all())) {
            var crowd =
                    IntStream.range(0, 1000)
                            .mapToObj(i -> slow.timeout(NEVER.plusMillis(i)))
                            .map(view -> start(() -> recipe.acquire(view, BRIEF)))
                            .toList();
            for (var caller : crowd) {
                assertTrue(caller.get().isEmpty());
            }
            int places = 0;
            do {
                Change change = queue.next().changes().getFirst();
                places += change.type() == Change.Type.PUT ? 1 : -1;
                assertTrue(places <= 64, places + " places");
            } while (places > 0 || queue.passed() < concord.status().revision());
        }
    }

    @Test
    void aPlaceThatCannotBeGivenUpKeepsItsSlot() throws Exception {
        var _ = Recipe.LOCK.acquire(store, NEVER).orElseThrow();
        Store clinging =
                Intercepted.store(
                        store,
                        (request, _) -> {
                            if (request instanceof LeaseRequest.Revoke && resumed.getCount() > 0) {
                                throw new ConcordException.Unavailable("there is no leader");
                            }
                        });

        for (int i = 0; i < 100; i++) {
            assertTrue(Recipe.LOCK.acquire(clinging, Duration.ZERO).isEmpty());
        }

        assertEquals(1 + 64, entries().size());
        resumed.countDown();
        await(() -> entries().size() == 1);
    }

    @Test
    @Tag("long")
    void everyWaitEndsWithItsTimeWhileTheStoreIsPaused() throws Exception {
        List<FutureTask<Boolean>> queued = new ArrayList<>();
        Duration patience = Duration.ofSeconds(2);
        for (Recipe recipe : Recipe.values()) {
            var _ = recipe.acquire(store, NEVER).orElseThrow();
            queued.add(start(() -> recipe.acquire(pausable, patience).isPresent()));
        }
        queued.add(start(() -> new Barrier(pausable, "job", 2, NEVER).await(patience)));
        await(() -> entries().size() == 9 || queued.stream().anyMatch(FutureTask::isDone));

        isPaused.set(true);

        var late = start(() -> new Lock(pausable, "free", NEVER).acquire(BRIEF));
        assertThrows(
                ConcordException.Timeout.class,
                () -> new Barrier(pausable, "free", 1, NEVER).await(Duration.ZERO));
        assertTrue(
                assertThrows(Exception.class, late::get).getCause()
                        instanceof ConcordException.Timeout);
        for (FutureTask<Boolean> waiter : queued) {
            assertFalse(waiter.get());
        }
    }

    @Test
    @Tag("long")
    void aPausedStoreTakesFewThreadsAndDelaysNoOtherStore() throws Exception {
        Duration ttl = Duration.ofSeconds(3);
        KeptLease other = KeptLease.grant(store, ttl);
        List<KeptLease> leases =
                Stream.generate(() -> KeptLease.grant(pausable, ttl)).limit(1000).toList();
        CountDownLatch lost = new CountDownLatch(leases.size());
        leases.forEach(lease -> lease.onEnd(lost::countDown));

        isPaused.set(true);
        lost.await();

        assertTrue(stuck.size() <= 200, stuck.size() + " threads");
        assertTrue(other.isHeld());
    }

    @ParameterizedTest
    @EnumSource
    void aKeyThatAPutHasTakenFromItsLeaseBlocksOnlyWhileItsHolderHolds(Recipe recipe)
            throws Exception {
        AutoCloseable held = recipe.acquire(store, NEVER).orElseThrow();
        store.put(entries().getFirst().key().toString(), Value.of("overwritten"));

        assertTrue(recipe.acquire(store, Duration.ZERO).isEmpty());
        held.close();
        recipe.acquire(store, Duration.ZERO).orElseThrow().close();

        assertEquals(List.of(), entries());
    }

    @Test
    void aForeignKeyWithoutALeaseBlocksAndIsNeverDeleted() {
        for (String name : List.of(".lock", "00000000000000ff")) {
            Key key = Key.of("locks/job/" + name);
            store.put(key.toString(), Value.of("imported"));

            assertTrue(Recipe.LOCK.acquire(store, Duration.ZERO).isEmpty());

            assertTrue(store.delete(key).existed());
        }
    }
}
