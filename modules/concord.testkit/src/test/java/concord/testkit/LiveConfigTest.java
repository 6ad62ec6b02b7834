package concord.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Put;
import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.recipe.ConfigValues;
import concord.core.recipe.LiveConfig;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// An object that follows prefixes.
@Timeout(60)
class LiveConfigTest {

    public record Limits(int min, int max) {
        public Limits {
            if (min > max) {
                throw new IllegalArgumentException("min is above max");
            }
        }
    }

    public record Build(String version, boolean on) {}

    private static final List<String> PREFIXES = List.of("shared/", "own/");

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();

    @AfterEach
    void close() {
        concord.close();
    }

    private void write(int min, int max) {
        assertTrue(
                store.txn(
                                Txn.of(
                                        Put.of("shared/min", Value.of(min)),
                                        Put.of("own/max", Value.of(max))))
                        .succeeded());
    }

    private static Limits limits(ConfigValues values) {
        Map<String, String> all = values.properties();
        return new Limits(
                Integer.parseInt(all.getOrDefault("min", "0")),
                Integer.parseInt(all.getOrDefault("max", "0")));
    }

    private Map<String, String> properties() {
        try (var config = LiveConfig.follow(store, ConfigValues::properties, PREFIXES)) {
            return config.get();
        }
    }

    @Test
    void transactionsOverSeveralPrefixesArriveWholeAndInOrder() {
        List<Map<String, String>> seen = new CopyOnWriteArrayList<>();
        write(0, 0);
        try (var config = LiveConfig.follow(store, ConfigValues::properties, PREFIXES)) {
            config.subscribe(seen::add);
            IntStream.rangeClosed(1, 2000).forEach(n -> write(n, n));
            Await.until("the last", () -> "2000".equals(seen.getLast().get("max")));
        }
        int last = -1;
        for (Map<String, String> properties : seen) {
            assertEquals(properties.get("min"), properties.get("max"));
            int now = Integer.parseInt(requireNonNull(properties.get("min")));
            assertTrue(now > last, seen::toString);
            last = now;
        }
    }

    @Test
    void onlyAChangeThatFitsIsAnnounced() throws InterruptedException {
        BlockingQueue<Limits> seen = new LinkedBlockingQueue<>();
        AtomicInteger reads = new AtomicInteger();
        Function<ConfigValues, Limits> view =
                values -> {
                    reads.incrementAndGet();
                    return limits(values);
                };
        try (var config = LiveConfig.follow(store, view, PREFIXES)) {
            config.subscribe(_ -> {
                throw new NoClassDefFoundError("expected by the test");
            });
            config.subscribe(seen::add);
            assertEquals(new Limits(0, 0), seen.take());
            store.put("other/min", 7);
            write(5, 1);
            Await.until("a read", () -> reads.get() == 2);
            assertEquals(new Limits(0, 0), config.get());

            write(1, 5);
            assertEquals(new Limits(1, 5), seen.take());
            store.delete("shared/min");
            assertEquals(new Limits(0, 5), seen.take());
        }
    }

    @Test
    void aChangeInCompactedHistoryIsNotMissed() throws InterruptedException {
        CountDownLatch held = new CountDownLatch(1);
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        try (var config = LiveConfig.follow(store, LiveConfigTest::limits, List.of("own/"))) {
            config.subscribe(it -> {
                if (it.max() == 1) {
                    held.countDown();
                    release.join();
                }
            });
            write(0, 1);
            held.await();
            write(0, 2);
            store.compact(store.put("other", 1).revision());
            release.complete(true);
            Await.until("the change", () -> config.get().max() == 2);
        }
    }

    @Test
    void aTokenNeedsOnlyTheFollowedPrefixes() {
        write(1, 2);
        store.put("private", "between the two");
        List<Grant> grants =
                PREFIXES.stream().map(it -> Grant.onPrefix(it, Permission.READ)).toList();
        concord.access().roles().put(new AccessRole("own", grants));
        Store limited =
                concord.as(concord.access().tokens().create("app", List.of("own")).secret())
                        .store();
        try (var config = LiveConfig.follow(limited, LiveConfigTest::limits, PREFIXES)) {
            write(3, 4);
            Await.until("the change", () -> config.get().equals(new Limits(3, 4)));
        }
        assertThrows(
                ConcordException.Forbidden.class, () -> LiveConfig.follow(limited, Map.class, ""));
    }

    @Test
    void laterPrefixesMergeObjectsAndReplaceLists() {
        store.put(
                "shared/db",
                Value.json(
                        "{\"host\": \"a\", \"port\": 1, \"tags\": [1, {\"x\": 2}], \"user\": \"u\"}"));
        store.put("own/db/tags", List.of(3));
        store.put("own/db", Value.json("{\"port\": 2, \"user\": null}"));

        assertEquals(Map.of("db.host", "a", "db.port", "2", "db.tags[0]", "3"), properties());
        try (var config = LiveConfig.follow(store, Map.class, "shared/", "own/")) {
            assertEquals("{db={host=a, port=2, tags=[3], user=null}}", config.get().toString());
        }
    }

    @Test
    void rawTextIsReadAsItWasTyped() {
        Map<String, String> typed =
                Map.of(
                        "word",
                        "grüß dich",
                        "zip",
                        "007",
                        "price",
                        "1.10",
                        "on",
                        "true",
                        "empty",
                        "",
                        "version",
                        "1e3");
        typed.forEach((name, text) -> store.put("own/" + name, text.getBytes(UTF_8)));
        store.put("own/binary", new byte[] {-1});
        store.put(Key.of(new byte[] {'o', 'w', 'n', '/', -1}), Value.of(1));

        assertEquals(typed, properties());
        try (var config = LiveConfig.follow(store, Build.class, "own/")) {
            assertEquals(new Build("1e3", true), config.get());
        }
    }

    @Test
    void anEventualStartReadsInTheBackground() {
        write(1, 2);
        try (var config = LiveConfig.followEventually(store, LiveConfigTest::limits, PREFIXES)) {
            Await.until("the values", () -> config.get().equals(new Limits(1, 2)));
        }
    }
}
