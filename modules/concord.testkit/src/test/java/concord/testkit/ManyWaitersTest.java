package concord.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Leases;
import concord.core.Range;
import concord.core.Store;
import concord.core.recipe.Counter;
import concord.core.recipe.Election;
import concord.core.recipe.Lock;
import concord.core.recipe.RateLimiter;
import concord.core.recipe.ReadWriteLock;
import concord.core.recipe.Semaphore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Waiters keep waiting, and the callers of one process share their requests.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ManyWaitersTest {

    private static final Duration TTL = Duration.ofSeconds(30);

    /// Also the TTL where requests are counted, since renewals would grow with the time taken.
    private static final Duration LONG = Duration.ofMinutes(10);

    private static final long ROUND_TRIP_NANOS = 200_000;

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();
    private final AtomicInteger requests = new AtomicInteger();
    private final Store client = client(Store.class, store);

    @AfterEach
    void close() {
        concord.close();
    }

    /// Counts requests, and hides that the store is embedded.
    private <T> T client(Class<T> type, T target) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) -> {
                            Object result;
                            try {
                                result = method.invoke(target, arguments);
                            } catch (InvocationTargetException e) {
                                throw e.getTargetException();
                            }
                            if (result instanceof Store view) {
                                return client(Store.class, view);
                            } else if (result instanceof Leases leases) {
                                return client(Leases.class, leases);
                            }
                            requests.incrementAndGet();
                            LockSupport.parkNanos(ROUND_TRIP_NANOS);
                            return result;
                        }));
    }

    private <T> List<T> together(int callers, IntFunction<Callable<T>> call) throws Exception {
        CyclicBarrier start = new CyclicBarrier(callers);
        List<Future<T>> all = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < callers; i++) {
                Callable<T> own = call.apply(i);
                all.add(
                        threads.submit(() -> {
                            start.await();
                            return own.call();
                        }));
            }
        }
        List<T> results = new ArrayList<>();
        for (Future<T> it : all) {
            results.add(it.get());
        }
        System.out.printf(
                "%s callers: %.2f requests each%n", callers, 1.0 * requests.get() / callers);
        assertTrue(requests.get() <= 5 * callers, requests + " requests");
        return results;
    }

    /// Returns the number of holders, this one included.
    private static int hold(AutoCloseable held, AtomicInteger holders, int weight)
            throws Exception {
        try (held) {
            int now = holders.addAndGet(weight);
            Thread.sleep(1);
            holders.addAndGet(-weight);
            return now;
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100, 1000})
    void additionsShareTheirWrites(int callers) throws Exception {
        List<Long> sums = together(callers, _ -> () -> new Counter(client, "visits").add(1));

        assertEquals(
                LongStream.rangeClosed(1, callers).boxed().toList(),
                sums.stream().sorted().toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100, 1000})
    void callsOfARateLimiterShareTheirWrites(int callers) throws Exception {
        var limiter = new RateLimiter(client, "api", callers - 1, Duration.ofDays(30));

        List<Duration> waits = together(callers, _ -> () -> limiter.tryAcquire("ann"));

        assertEquals(1, waits.stream().filter(Duration::isPositive).count());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100, 1000})
    @Tag("long")
    void waitersOfASemaphoreShareTheirWatch(int callers) throws Exception {
        AtomicInteger holders = new AtomicInteger();

        List<Integer> seen =
                together(
                        callers,
                        _ ->
                                () ->
                                        hold(
                                                new Semaphore(client, "pool", 2, LONG)
                                                        .acquire(LONG)
                                                        .orElseThrow(),
                                                holders,
                                                1));

        assertTrue(seen.stream().allMatch(it -> it <= 2), seen::toString);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100, 1000})
    @Tag("long")
    void readersAndWritersShareTheirWatch(int callers) throws Exception {
        ReadWriteLock lock = new ReadWriteLock(client, "table", LONG);
        AtomicInteger holders = new AtomicInteger();

        List<Integer> seen =
                together(
                        callers,
                        i ->
                                () ->
                                        i % 2 == 0
                                                ? hold(lock.read(LONG).orElseThrow(), holders, 1)
                                                : hold(
                                                        lock.write(LONG).orElseThrow(),
                                                        holders,
                                                        callers));

        assertTrue(seen.stream().allMatch(it -> it <= callers), seen::toString);
    }

    @Test
    void moreReadersThanThereAreSlotsNeedNoTimeout() throws Exception {
        ReadWriteLock lock = new ReadWriteLock(client, "table", LONG);

        together(
                300,
                _ -> () -> hold(lock.read(Duration.ZERO).orElseThrow(), new AtomicInteger(), 1));
    }

    @Test
    void anOverflowFailsOnlyItsOwnAddition() throws Exception {
        Counter counter = new Counter(client, "visits");
        counter.set(1);

        together(
                50,
                i ->
                        () ->
                                i % 2 == 0
                                        ? counter.add(1)
                                        : assertThrows(
                                                ArithmeticException.class,
                                                () -> counter.add(Long.MAX_VALUE)));

        assertEquals(26, counter.get());
    }

    private Optional<? extends AutoCloseable> acquire(String recipe) {
        return switch (recipe) {
            case "lock" -> new Lock(store, "job", TTL).acquire(LONG);
            case "election" -> new Election(store, "job", TTL).campaign("a", LONG);
            case "semaphore" -> new Semaphore(store, "job", 1, TTL).acquire(LONG);
            default -> new ReadWriteLock(store, "job", TTL).write(LONG);
        };
    }

    private CompletableFuture<Optional<? extends AutoCloseable>> waiter(String recipe) {
        CompletableFuture<Optional<? extends AutoCloseable>> waiter =
                CompletableFuture.supplyAsync(() -> acquire(recipe), Thread::startVirtualThread);
        Await.until("a waiter", () -> store.count(Range.all()) == 2);
        return waiter;
    }

    @ParameterizedTest
    @CsvSource({"lock,true", "lock,false", "election,true", "semaphore,true", "writer,false"})
    void aWaiterThatLosesItsPlaceJoinsAgain(String recipe, boolean losesLease) throws Exception {
        AutoCloseable first = acquire(recipe).orElseThrow();
        var waiter = waiter(recipe);
        Entry place =
                store.list(Range.all()).entries().stream()
                        .max(Comparator.comparingLong(Entry::createRevision))
                        .orElseThrow();

        if (losesLease) {
            store.leases().revoke(place.lease().orElseThrow());
        } else {
            store.delete(place.key());
        }
        first.close();

        waiter.get().orElseThrow().close();
        assertEquals(List.of(), store.leases().list());
    }

    @Test
    void closingTheStoreEndsAWait() {
        var _ = acquire("lock");
        var waiter = waiter("lock");

        concord.close();

        assertInstanceOf(
                ConcordException.Unavailable.class,
                assertThrows(ExecutionException.class, waiter::get).getCause());
    }
}
