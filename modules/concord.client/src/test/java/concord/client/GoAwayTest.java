package concord.client;

import static concord.core.WriteOutcome.NOT_APPLIED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.testkit.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Servers and proxies that close a connection with HTTP/2's GOAWAY.
@Timeout(300)
@ExtendWith(Clients.Loaded.class)
class GoAwayTest {

    private static final int NO_ERROR = 0;
    private static final int CALLERS = 40;

    @Test
    @Tag("long")
    void aMemberAtItsConnectionLimitGetsFewConnectionsAndCallersLearnWhy() throws IOException {
        try (Concord member = Concord.inMemory();
                Served server = Served.over(member, Map.of("http.connections-max", "1"));
                Client first = Client.connect(server.address());
                Proxy proxy = new Proxy(server.address());
                Client late = Client.connect(proxy.address())) {
            first.store().timeout(Await.PATIENCE).put("key", Value.of(1));
            long start = System.nanoTime();

            var calls = IntStream.range(0, CALLERS).mapToObj(i -> call(late, i)).toList();

            int told = 0;
            for (int caller = 0; caller < CALLERS; caller++) {
                CompletableFuture<?> call = calls.get(caller);
                Throwable cause = assertThrows(CompletionException.class, call::join).getCause();
                var failure = assertInstanceOf(ConcordException.class, cause);
                String said = String.valueOf(failure);
                if (caller % 2 == 0) {
                    assertEquals(NOT_APPLIED, failure.outcome(), said);
                }
                if (!(failure instanceof ConcordException.Timeout)) {
                    assertInstanceOf(ConcordException.Unavailable.class, failure);
                    assertTrue(said.contains("too many connections: 1 are open"), said);
                    told++;
                }
            }
            assertTrue(told > CALLERS / 2, told + " callers have learnt why");
            long seconds = 1 + Duration.ofNanos(System.nanoTime() - start).toSeconds();
            // PolicyTest pins the rate of four a second. gRPC dials again by itself for a call that
            // is on its way while the refusal arrives, and how often that happens is a matter of
            // scheduling.
            assertTrue(
                    proxy.connections() <= 3 * (4 + 4 * seconds),
                    proxy.connections() + " connections");
        }
    }

    /// A call times out if its deadline falls between an attempt and the refusal of that attempt.
    /// The timeouts differ, so that this happens to few calls. Half of the callers write, each from
    /// its own thread, because the writes of one thread wait for each other.
    private static CompletableFuture<?> call(Client client, int caller) {
        var store = client.store().timeout(Duration.ofMillis(3_000 + 23L * caller)).async();
        return CompletableFuture.runAsync(
                () -> (caller % 2 == 0 ? store.put("key", Value.of(2)) : store.get("key")).join(),
                Thread::startVirtualThread);
    }

    /// The member drains a refused connection for longer than the client waits to dial again.
    ///
    /// The refused call ends by a jump of the client's clock. A real deadline could fall between an
    /// attempt and its refusal, and the call would time out.
    @Test
    @Tag("long")
    void aRefusedClientGetsInOnceThereIsRoom() {
        AtomicLong skipped = new AtomicLong();
        try (Concord member = Concord.inMemory();
                Served server = Served.over(member, Map.of("http.connections-max", "1"));
                Client late =
                        Client.builder(server.address())
                                .clock(() -> System.nanoTime() + skipped.get())
                                .connect()) {
            try (Client first = Client.connect(server.address())) {
                first.store().timeout(Await.PATIENCE).put("key", Value.of(1));
                var store = late.store().timeout(Await.PATIENCE);
                CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS)
                        .execute(() -> skipped.set(Await.PATIENCE.toNanos()));
                assertThrows(ConcordException.Unavailable.class, () -> store.get("key"));
            }

            assertTrue(late.store().timeout(Await.PATIENCE).get("key").isPresent());
        }
    }

    /// These are all error codes of RFC 9113, and one that it does not define.
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 99})
    @Tag("long")
    void noErrorCodeEndsAWatch(int code) throws IOException {
        try (TwoProxies proxies = TwoProxies.to(Concord.inMemory());
                Watcher watcher = proxies.client().store().watch(Watch.all())) {
            proxies.one().goAway(code, "too_many_pings");

            long revision = proxies.concord().store().put("key", Value.of(1)).revision();

            assertEquals(revision, watcher.poll(Await.PATIENCE).orElseThrow().revision());
        }
    }

    @Test
    void aCallThatCannotBeRepeatedIsSentAgainIfItWasNotProcessed() throws IOException {
        try (TwoProxies proxies = TwoProxies.to(Concord.inMemory())) {
            assertTrue(proxies.client().status().ready());
            proxies.one().declineTheNextRequest(NO_ERROR);

            // Only an attempt that reaches the member gets this refusal.
            assertThrows(
                    ConcordException.InvalidRequest.class,
                    () -> proxies.client().cluster().add("other", "127.0.0.1:1"));
            assertTrue(proxies.one().connections() + proxies.other().connections() > 1);
        }
    }
}
