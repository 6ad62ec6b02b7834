package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Query;
import concord.core.Range;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.recipe.Lock;
import concord.testkit.Await;
import io.grpc.Context;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A client with one endpoint, whose server is healthy and whose network is not. Its timeout is
/// longer than a test may take, so that waiting for it fails the test.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class OneAddressTest {

    private static final Duration NEVER = Duration.ofHours(1);

    private final Concord concord = Concord.inMemory();
    private final Served server = Served.over(concord);
    private final Proxy proxy = new Proxy(server.address());
    private final AtomicLong skippedNanos = new AtomicLong();
    private final Client client =
            Client.builder(proxy.address())
                    .clock(() -> System.nanoTime() + skippedNanos.get())
                    .timeout(NEVER)
                    .connect();
    private final Store store = client.store();
    private final Lock lock = new Lock(store, "job", NEVER);

    OneAddressTest() throws IOException {
        store.put("key", Value.of(0));
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        proxy.close();
        server.close();
        concord.close();
    }

    @Test
    @Tag("long")
    void aForgottenConnectionFailsNoAcquireAndNoRelease() {
        proxy.forget();
        Lock.Held held = lock.acquire(NEVER).orElseThrow();
        proxy.forget();
        held.close();

        assertEquals(0, concord.store().count(Range.prefix("locks/")));
    }

    @Test
    void aCallThatCannotBeRepeatedIsNotRiskedOnAnIdleConnection() {
        skippedNanos.set(Duration.ofSeconds(2).toNanos());
        proxy.forget();

        assertEquals(1, store.deleteWhere(Query.all()));
    }

    @Test
    @Tag("long")
    void aWatchLeavesAForgottenConnection() {
        try (Watcher watcher = store.watch(Watch.key("key"))) {
            proxy.forget();
            long revision = concord.store().put("key", Value.of(1)).revision();

            assertEquals(revision, watcher.poll(Duration.ofSeconds(14)).orElseThrow().revision());
        }
    }

    @Test
    void aConnectionThatEndsDuringAGrantFailsNoAcquire() {
        proxy.drop(true);
        var acquiring = CompletableFuture.supplyAsync(() -> lock.acquire(NEVER));
        Await.until("the grant", () -> !concord.store().leases().list().isEmpty());
        proxy.cut();
        proxy.drop(false);

        acquiring.join().orElseThrow().close();
    }

    @Test
    void aCancelledContextOfTheCallerDoesNotConcernTheClient() {
        Context.CancellableContext handler = Context.current().withCancellation();
        handler.cancel(null);

        handler.run(() -> {
            try (Lock.Held held = lock.acquire(NEVER).orElseThrow();
                    Watcher watcher = store.watch(Watch.key("key"))) {
                long revision = store.put("key", Value.of(held.token())).revision();
                assertEquals(revision, watcher.next().revision());
            }
        });

        assertEquals(List.of(), concord.store().leases().list());
    }

    @Test
    @Tag("long")
    void anAcquireEndsWithItsTimeWhileTheServerIsPaused() {
        proxy.pause(true);

        assertThrows(ConcordException.Timeout.class, () -> lock.acquire(Duration.ofMillis(200)));
    }

    /// Health checks wait behind the data, and a new connection would answer them sooner.
    @Test
    @Tag("long")
    void largeValuesCrossASlowLinkOnce() {
        byte[] bytes = new byte[200_000];
        new Random(1).nextBytes(bytes);
        List<String> keys = IntStream.range(0, 8).mapToObj(i -> "large/" + i).toList();
        proxy.throttle(800_000);

        keys.stream()
                .map(key ->
                        CompletableFuture.runAsync(
                                () -> store.put(key, Value.raw(bytes)), Thread::startVirtualThread))
                .toList()
                .forEach(CompletableFuture::join);
        assertEquals(keys.size(), store.list(Range.prefix("large/")).entries().size());

        double most = 1.2 * keys.size() * bytes.length;
        assertTrue(proxy.askedBytes() < most, proxy.askedBytes() + " bytes");
        assertTrue(proxy.answeredBytes() < most, proxy.answeredBytes() + " bytes");
    }

    /// The client's clock stands still, so no load on the machine uses up a poll's short wait.
    @Test
    @Tag("long")
    void aPollWithoutWaitingDoesNotStopAtAHeartbeat() throws Exception {
        try (Client timeless = Clients.patient(proxy.address()).clock(() -> 0).connect();
                Watcher watcher = timeless.store().watch(Watch.key("key"))) {
            long start = watcher.passed();
            concord.store().put("other", Value.of(0)); // so that a heartbeat moves passed()
            Thread.sleep(Duration.ofSeconds(5));
            concord.store().put("key", Value.of(1));

            while (watcher.poll(Duration.ZERO).isEmpty()) {
                assertEquals(start, watcher.passed(), "an empty poll has read a heartbeat");
            }
        }
    }

    @Test
    @Tag("long")
    void manyFailingCallersOpenFewConnections() {
        server.close();
        Store hurried = store.timeout(Duration.ofSeconds(1));
        long start = System.nanoTime();

        List<CompletableFuture<?>> calls =
                Stream.<CompletableFuture<?>>generate(() -> hurried.async().get("key"))
                        .limit(200)
                        .toList();

        calls.forEach(call -> assertFalse(call.handle((_, failure) -> failure == null).join()));
        long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds() + 1;
        assertTrue(proxy.connections() <= 20 * seconds, proxy.connections() + " connections");
    }
}
