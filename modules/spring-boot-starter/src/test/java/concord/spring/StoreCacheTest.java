package concord.spring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.recipe.Lock;
import concord.core.spi.StoreMemory;
import concord.testkit.Await;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.ApplicationContext;
import org.springframework.util.SerializationUtils;

/// The cache behind Spring's own `@Cacheable`.
@Timeout(300)
class StoreCacheTest {

    @RegisterExtension final Applications applications = new Applications();

    @EnableCaching
    static class Caching {}

    static class Prices {
        private final AtomicInteger calls = new AtomicInteger();

        public int calls() {
            return calls.get();
        }

        @Cacheable("prices")
        public int two(@Nullable Object first, @Nullable Object second) {
            return calls.incrementAndGet();
        }

        @Cacheable("prices")
        public int one(Object key) {
            return calls.incrementAndGet();
        }

        @Cacheable(cacheNames = "prices", key = "#p0", sync = true)
        public int slow(String key, Supplier<Integer> price) {
            calls.incrementAndGet();
            return price.get();
        }

        @Cacheable(cacheNames = "prices", key = "#p0")
        public CompletableFuture<Integer> later(String key, CompletableFuture<Integer> price) {
            calls.incrementAndGet();
            return price;
        }

        @Cacheable(cacheNames = "prices", key = "#p0", sync = true)
        public CompletableFuture<Integer> laterOnce(String key, CompletableFuture<Integer> price) {
            calls.incrementAndGet();
            return price;
        }
    }

    record Pair(String a, String b) {}

    /// `Aa` and `BB` have one hash code, and so one inherited `toString`.
    static final class Nameless implements Serializable {
        private static final long serialVersionUID = 1;
        private final String name;

        Nameless(String name) {
            this.name = name;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Nameless it && it.name.equals(name);
        }

        @Override
        public int hashCode() {
            return name.hashCode();
        }
    }

    private ApplicationContext start() {
        return applications.start(
                "concord.in-memory=true concord.cache.ttl=10m", Caching.class, Prices.class);
    }

    @Test
    void differentArgumentsNeverShareAnEntry() {
        Prices prices = start().getBean(Prices.class);
        String longer = "x".repeat(1100);
        List<Supplier<Integer>> calls =
                List.of(
                        () -> prices.two("x, y", "z"),
                        () -> prices.two("x", "y, z"),
                        () -> prices.two("x\\", "y"),
                        () -> prices.two("x", null),
                        () -> prices.two("x", "null"),
                        () -> prices.one("SimpleKey [x, null]"),
                        () -> prices.two(List.of("x", "y"), "z"),
                        () -> prices.two("[x", "y], z"),
                        () -> prices.two(new int[] {1}, List.of("")),
                        () -> prices.two(new int[] {1}, List.of()),
                        () -> prices.one(new Pair("x, b=y", "z")),
                        () -> prices.one(new Pair("x", "y, b=z")),
                        () -> prices.one(Map.of("x", "y=z")),
                        () -> prices.one(Map.of("x=y", "z")),
                        () -> prices.one(new Nameless("Aa")),
                        () -> prices.one(new Nameless("BB")),
                        () -> prices.one(longer + "a"),
                        () -> prices.one(longer + "b"),
                        () -> prices.one("\ud800"),
                        () -> prices.one("\ud801"));
        List<Integer> expected = IntStream.rangeClosed(1, calls.size()).boxed().toList();
        assertEquals(expected, calls.stream().map(Supplier::get).toList());
        assertEquals(expected, calls.stream().map(Supplier::get).toList(), "from the cache");
    }

    /// Its text leaves its field out.
    static final class Account implements Serializable {
        private static final long serialVersionUID = 1;
        private final int number;

        Account(int number) {
            this.number = number;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Account it && it.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }

        @Override
        public String toString() {
            return "7";
        }
    }

    @Test
    void keysWithTheSameTextNeverGetEachOthersValue() {
        Prices prices = start().getBean(Prices.class);
        for (Object key :
                List.of(
                        7,
                        7L,
                        "7",
                        '7',
                        new Account(1),
                        new Account(2),
                        Date.from(Instant.ofEpochMilli(1)),
                        Date.from(Instant.ofEpochMilli(2)))) {
            int expected = prices.calls() + 1;
            assertEquals(List.of(expected, expected), List.of(prices.one(key), prices.one(key)));
        }
    }

    @Test
    void aValueIsReadWithTheApplicationsClassesWhicheverThreadIsFirst()
            throws InterruptedException {
        CacheManager caches = start().getBean(CacheManager.class);
        Thread stranger = Thread.ofPlatform().unstarted(() -> caches.getCache("prices"));
        stranger.setContextClassLoader(ClassLoader.getPlatformClassLoader());
        stranger.start();
        stranger.join();

        Cache cache = requireNonNull(caches.getCache("prices"));
        cache.put("key", new Account(1));
        assertEquals(new Account(1), cache.get("key", Account.class));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void theCacheLeavesRoomForLocksAndReturnsWhatDoesNotFit(boolean isClient) {
        Concord server =
                applications.server(
                        Settings.parse(Map.of("http.port", "0", "limits.store-max-bytes", "1MiB")));
        var context =
                applications.start(
                        "concord.cache.ttl=10m "
                                + (isClient
                                        ? Applications.client(server)
                                        : "concord.in-memory=true concord.limits.store-max-bytes=1MiB"),
                        Caching.class,
                        Prices.class);
        Store store = context.getBean(Store.class);
        Prices prices = context.getBean(Prices.class);
        Cache cache = requireNonNull(context.getBean(CacheManager.class).getCache("prices"));
        cache.put("outdated", 1);

        String padding = "x".repeat(900);
        for (int i = 1; i <= 1_000; i++) {
            assertEquals(i, prices.one(padding + i));
        }

        StoreMemory memory = store.memory().orElseThrow();
        assertEquals(0.8, (double) memory.heldBytes() / memory.maxBytes(), 0.02);
        new Lock(store, "job", Duration.ofMinutes(1)).acquire(Await.PATIENCE).orElseThrow().close();
        assertEquals(1, prices.one(padding + 1), "from the cache");
        byte[] large = new byte[100_000];
        assertEquals(1, requireNonNull(cache.putIfAbsent("outdated", large)).get());
        assertThrows(ConcordException.Overloaded.class, () -> cache.putIfAbsent("absent", large));
        cache.put("outdated", large);
        assertNull(cache.get("outdated"));
    }

    @Test
    @Tag("long")
    void largeValuesLeaveRoomForLocks() throws Exception {
        var context =
                applications.start(
                        "concord.cache.ttl=10m concord.in-memory=true concord.limits.store-max-bytes=8MiB");
        Store store = context.getBean(Store.class);
        Cache cache = requireNonNull(context.getBean(CacheManager.class).getCache("prices"));
        byte[] large = new byte[600_000];
        new Random(1).nextBytes(large);
        for (int round = 0; round < 10; round++) {
            cache.clear();
            try (var threads = Executors.newFixedThreadPool(16)) {
                IntStream.range(0, 32).forEach(key -> threads.execute(() -> cache.put(key, large)));
            }
            StoreMemory memory = store.memory().orElseThrow();
            assertTrue(memory.heldBytes() <= 0.8 * memory.maxBytes(), memory::toString);
            assertTrue(store.count(Range.prefix("cache/")) > 0);
        }
    }

    @Test
    void plainKeysAreStoredWhereEveryReleaseEvictsThem() {
        for (Object key :
                List.of(
                        "a, b",
                        7,
                        new SimpleKey("a", 1),
                        SimpleKey.EMPTY,
                        new Pair("a", "b"),
                        List.of(1, 2))) {
            assertEquals("cache/" + key, CacheKeys.of("cache/", key));
        }
    }

    @Test
    void concurrentCallsShareOneLoadAndAFailureIsNotKept() throws InterruptedException {
        Prices prices = start().getBean(Prices.class);
        assertThrows(
                NoSuchElementException.class,
                () -> prices.slow("tea", Optional.<Integer>empty()::orElseThrow));
        CompletableFuture<Integer> price = new CompletableFuture<>();
        List<Integer> results = new CopyOnWriteArrayList<>();
        List<Thread> callers =
                Stream.generate(() ->
                                Thread.ofPlatform()
                                        .start(() -> results.add(prices.slow("tea", price::join))))
                        .limit(4)
                        .toList();
        Await.until(
                "all wait",
                () -> callers.stream().allMatch(it -> it.getState() == Thread.State.WAITING));
        price.complete(7);
        for (Thread caller : callers) {
            caller.join();
        }
        assertEquals(List.of(7, 7, 7, 7), results);
        assertEquals(2, prices.calls());
    }

    @Test
    void theResultOfAFutureIsCached() {
        Prices prices = start().getBean(Prices.class);
        assertEquals(7, prices.later("tea", CompletableFuture.completedFuture(7)).join());
        assertEquals(7, prices.later("tea", CompletableFuture.completedFuture(8)).join());

        CompletableFuture<Integer> price = new CompletableFuture<>();
        var first = prices.laterOnce("rum", price);
        Await.until("the load", () -> prices.calls() == 2);
        var second = prices.laterOnce("rum", CompletableFuture.completedFuture(0));
        price.complete(9);
        assertEquals(List.of(9, 9, 9), List.of(first.join(), second.join(), prices.one("rum")));
        assertEquals(2, prices.calls());
    }

    @Test
    void aLoaderMayAskForItsOwnKey() {
        Prices prices = start().getBean(Prices.class);
        assertEquals(8, prices.slow("tea", () -> prices.slow("tea", () -> 7) + 1));
    }

    record Login(String password) {
        @Override
        public String toString() {
            return "Login";
        }
    }

    @Test
    void whatARecordHidesStaysHiddenAndStillTellsKeysApart() {
        String key = CacheKeys.of("", new Login("secret"));
        assertFalse(key.contains("secret"), key);
        assertNotEquals(key, CacheKeys.of("", new Login("other")));
    }

    static class Rejecting implements Serializable {
        private static final long serialVersionUID = 1;

        private void readObject(ObjectInputStream in) {
            throw new IllegalStateException("expected by the test: " + in.getClass());
        }
    }

    static class Unlinked implements Serializable {
        private static final long serialVersionUID = 1;

        private void readObject(ObjectInputStream in) {
            throw new NoClassDefFoundError("expected by the test: " + in.getClass());
        }
    }

    static Stream<Value> unreadable() {
        String bytes =
                new String(
                        requireNonNull(SerializationUtils.serialize(new Nameless("a"))),
                        ISO_8859_1);
        return Stream.of(
                Value.raw(bytes.replace("Nameless", "Renamed_").getBytes(ISO_8859_1)),
                Value.raw(bytes.substring(0, 20).getBytes(ISO_8859_1)),
                Value.raw(requireNonNull(SerializationUtils.serialize(new Rejecting()))),
                Value.raw(requireNonNull(SerializationUtils.serialize(new Unlinked()))),
                Value.raw(new byte[0]),
                Value.json("{}"));
    }

    @ParameterizedTest
    @MethodSource("unreadable")
    @Tag("long")
    void aValueThatCannotBeReadIsAMiss(Value value) {
        ApplicationContext context = start();
        Prices prices = context.getBean(Prices.class);
        Cache cache = requireNonNull(context.getBean(CacheManager.class).getCache("prices"));
        for (String key : List.of("one", "slow", "later", "laterOnce", "absent")) {
            byte[] digest = KeyDigest.of(List.of("shop", key));
            ByteBuffer entry =
                    ByteBuffer.allocate(digest.length + value.bytes().length)
                            .put(digest)
                            .put(value.bytes());
            context.getBean(Store.class).put("cache/prices/" + key, Value.raw(entry.array()));
        }

        assertEquals(List.of(1, 1), List.of(prices.one("one"), prices.one("one")));
        assertEquals(
                List.of(7, 7), List.of(prices.slow("slow", () -> 7), prices.slow("slow", () -> 8)));
        assertEquals(7, prices.later("later", CompletableFuture.completedFuture(7)).join());
        assertEquals(7, prices.laterOnce("laterOnce", CompletableFuture.completedFuture(7)).join());
        assertNull(cache.putIfAbsent("absent", 7));
        assertEquals(7, requireNonNull(cache.putIfAbsent("absent", 8)).get());
    }
}
