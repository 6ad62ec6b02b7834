package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Change;
import concord.core.Changes;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Operation;
import concord.core.Put;
import concord.core.Query;
import concord.core.Range;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.Written;
import concord.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Connections that are cut while the client works.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CutsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /// Shorter than the 40 seconds after which keepalive detects a silent peer.
    private static final Duration BEFORE_SIGNS_OF_LIFE = Duration.ofSeconds(25);

    private static final int CUTS = 6;

    private final Random random = new Random(Long.getLong("seed", 1));
    private TwoProxies proxies;
    private Concord concord;
    private Client client;

    @BeforeEach
    void open() throws Exception {
        concord = Concord.inMemory();
        proxies = TwoProxies.to(concord);
        client = proxies.client();
    }

    @AfterEach
    void close() throws Exception {
        proxies.close();
    }

    /// Plans cuts at random bytes of the responses, so that each of them hits a call however fast
    /// the machine is.
    private void planCuts(int meanBytes) {
        for (Proxy proxy : List.of(proxies.one(), proxies.other())) {
            proxy.cutAfter(random.longs(CUTS, 0, 2L * meanBytes).boxed().toList());
        }
    }

    /// The client stays with a proxy that has made all of its cuts.
    private boolean hasCutsLeft() {
        return !proxies.one().hasMadeAllCuts() && !proxies.other().hasMadeAllCuts();
    }

    @Test
    void writesTakeEffectExactlyOnce() {
        planCuts(2_000);
        long writes = 0;
        while (hasCutsLeft()) {
            assertEquals(++writes, client.store().put("key", Value.of(1)).revision());
        }

        assertEquals(writes, version("key"));
    }

    @Test
    void asynchronousWritesTakeEffectExactlyOnceAndInOrder() {
        planCuts(2_000);
        long writes = 0;
        while (hasCutsLeft()) {
            List<CompletableFuture<Written>> run =
                    random.ints(1 + random.nextInt(100))
                            .mapToObj(it -> client.store().async().put("key", Value.of(it)))
                            .toList();
            for (CompletableFuture<Written> write : run) {
                assertEquals(++writes, write.join().revision());
            }
        }

        assertEquals(writes, version("key"));
    }

    /// Makes a call whose first answer is lost after the server has acted on it.
    private <T> T losingItsAnswer(Supplier<T> call, BooleanSupplier hasActed) {
        // On a busy machine, the client may have gone on to the second.
        List<Proxy> both = List.of(proxies.one(), proxies.other());
        both.forEach(it -> it.drop(true));
        var result = CompletableFuture.supplyAsync(call, Thread::startVirtualThread);
        Await.until("the server has acted", hasActed);
        both.forEach(Proxy::forget);
        both.forEach(it -> it.drop(false));
        both.forEach(Proxy::cut);
        return result.join();
    }

    @Test
    void aWriteWhoseAnswerIsLostIsNotMadeTwice() {
        Store store = client.store();
        store.put("key", Value.of(0));

        Written written =
                losingItsAnswer(() -> store.put("key", Value.of(1)), () -> version("key") == 2);

        assertEquals(2, version("key"));
        assertEquals(written.revision(), concord.store().get("key").orElseThrow().modRevision());
    }

    private long version(String key) {
        return concord.store().get(key).map(Entry::version).orElse(0L);
    }

    @Test
    void aDeleteByQueryWhoseAnswerIsLostGetsItsCount() {
        Store store = client.store();
        store.put("key", Value.of(0));

        assertEquals(
                1,
                losingItsAnswer(() -> store.deleteWhere(Query.all()), () -> version("key") == 0));
    }

    @Test
    void aTokenWhoseSecretIsLostIsNamedAndNotMadeTwice() {
        client.store().put("key", Value.of(0));
        var tokens = concord.access().tokens();

        Throwable failure =
                assertThrows(
                                CompletionException.class,
                                () ->
                                        losingItsAnswer(
                                                () ->
                                                        client.tokens()
                                                                .create("app", List.of("viewer")),
                                                () -> !tokens.list().isEmpty()))
                        .getCause();

        assertInstanceOf(ConcordException.Unavailable.class, failure);
        assertEquals(1, tokens.list().size());
        assertTrue(failure.toString().contains(tokens.list().getFirst().id()), failure::toString);
    }

    /// A large revision follows a delivered one or one that the watch does not want.
    @Test
    @Tag("long")
    void aWatchGoesOnWhereItWasCut() {
        Store local = concord.store();
        try (Watcher watcher = client.store().watch(Watch.prefix("k"))) {
            planCuts(300_000);
            for (int round = 0; hasCutsLeft(); round++) {
                if (random.nextInt(3) > 0) {
                    local.put("other", Value.of(round));
                }
                List<Operation> puts = large(round).subList(0, 1 + random.nextInt(60));
                long revision = ((Written) local.bulk(puts).getFirst()).revision();

                Changes heard = watcher.poll(PATIENCE).orElseThrow();

                assertEquals(revision, heard.revision());
                assertEquals(
                        puts.stream().map(it -> ((Put) it).key()).toList(),
                        heard.changes().stream().map(Change::key).toList());
            }
            assertTrue(watcher.poll(Duration.ofMillis(50)).isEmpty());
        }
    }

    /// More than one message can carry.
    private static List<Operation> large(int round) {
        Value value = Value.of(round + "x".repeat(4_000));
        return IntStream.range(0, 60)
                .<Operation>mapToObj(i -> Put.of("k/%02d".formatted(i), value))
                .toList();
    }

    @Test
    void aWatchThatHistoryNoLongerReachesEnds() {
        Store store = client.store();
        store.put("key", Value.of(1));
        try (Watcher watcher = store.watch(Watch.all())) {
            proxies.one().refuse(true);
            proxies.other().refuse(true);
            proxies.cut();
            long last = concord.store().put("key", Value.of(2)).revision();
            concord.store().put("key", Value.of(3));
            concord.store().compact(last + 1);
            proxies.one().refuse(false);
            proxies.other().refuse(false);
            var compacted =
                    assertThrows(
                            ConcordException.Compacted.class,
                            () -> {
                                while (watcher.poll(PATIENCE).isPresent()) {}
                            });
            assertEquals(last + 2, compacted.oldestRevision());
        }
    }

    /// The watch has missed nothing, so it does not need the compacted revisions. It learns that
    /// from a progress message, after ten seconds.
    @Test
    @Tag("long")
    void aQuietWatchOutlivesTheHistoryThatItHasPassed() throws Exception {
        Concord member = Concord.inMemory();
        try (TwoProxies told = TwoProxies.to(member);
                Watcher watcher = told.client().store().watch(Watch.key("quiet"))) {
            member.store().put("other", Value.of(1));
            long other = member.store().put("other", Value.of(2)).revision();
            Await.until(
                    "the watch has passed the others",
                    () ->
                            watcher.poll(Duration.ofMillis(10)).isEmpty()
                                    && watcher.passed() == other);
            member.store().compact(other);
            told.cut();
            long wanted = member.store().put("quiet", Value.of(1)).revision();
            assertEquals(wanted, watcher.poll(PATIENCE).orElseThrow().revision());
        }
    }

    /// Even if each poll is short.
    @Test
    @Tag("long")
    void aWatchLeavesAServerThatNeverSpeaks() {
        try (Watcher watcher = connected().watch(Watch.key("key"))) {
            proxies.other().drop(true);
            proxies.one().cut();
            concord.store().put("key", Value.of(1));
            Await.until(
                    () -> "the change has come",
                    BEFORE_SIGNS_OF_LIFE,
                    () -> watcher.poll(Duration.ZERO).isPresent());
        }
    }

    @Test
    @Tag("long")
    void aWatchThatWasInterruptedLeavesAServerThatNeverSpeaks() {
        try (Watcher watcher = connected().watch(Watch.key("key"))) {
            Thread.currentThread().interrupt();
            assertThrows(ConcordException.Unavailable.class, watcher::next);
            assertTrue(Thread.interrupted());
            proxies.one().drop(true);
            concord.store().put("key", Value.of(1));
            assertTrue(watcher.poll(BEFORE_SIGNS_OF_LIFE).isPresent());
        }
    }

    /// The store's timeout limits only the start of a watch, and not its moves.
    private Store connected() {
        assertTrue(client.status().ready());
        return client.store();
    }

    @Test
    @Tag("long")
    void anUnreadWatcherAccumulatesNothing() throws Exception {
        int rounds = 150;
        try (Watcher watcher = client.store().watch(Watch.prefix("k"))) {
            for (int round = 0; round < rounds; round++) {
                var _ = concord.store().bulk(large(round));
            }
            long before = -1;
            while (before != proxies.one().answeredBytes()) {
                before = proxies.one().answeredBytes();
                TimeUnit.MILLISECONDS.sleep(300);
            }
            assertTrue(before < 8 << 20, () -> proxies.one().answeredBytes() + " bytes have come");
            for (int round = 0; round < rounds; round++) {
                assertEquals(60, watcher.poll(PATIENCE).orElseThrow().changes().size());
            }
            assertTrue(
                    proxies.one().answeredBytes() > 30 << 20,
                    () -> proxies.one().answeredBytes() + " bytes");
        }
    }

    @Test
    void closingAWatcherReleasesItsWaitingReader() throws Exception {
        Watcher watcher = client.store().watch(Watch.all());
        var waiting =
                new FutureTask<>(
                        () -> assertThrows(ConcordException.Unavailable.class, watcher::next));
        Thread reader = Thread.startVirtualThread(waiting);
        Await.until("it waits", () -> reader.getState() == Thread.State.TIMED_WAITING);
        watcher.close();
        waiting.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    @Tag("long")
    void aListIsCompleteOrRestarted() {
        Store store = client.store();
        for (int i = 0; i < 10; i++) {
            var _ = concord.store().bulk(large(i));
        }
        planCuts(300_000);
        while (hasCutsLeft()) {
            List<Key> keys =
                    store.list(Range.prefix("k/")).entries().stream().map(Entry::key).toList();
            assertEquals(60, keys.size());
        }
    }
}
