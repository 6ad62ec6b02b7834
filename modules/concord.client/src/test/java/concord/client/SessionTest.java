package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Put;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.RequestObserver;
import concord.core.spi.Surroundings;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;

/// When a client opens a session, and what that session keeps for it.
@Timeout(300)
@ExtendWith(Clients.Loaded.class)
@Isolated("its thousands of virtual threads would starve those of other tests")
class SessionTest implements Observer {

    /// The requests for a session. A client may repeat one that is held up, on a new connection.
    private final AtomicInteger openings = new AtomicInteger();

    /// Whether one of them has followed a write.
    private volatile boolean isReplaced;

    /// The server holds each request for a session until this is complete.
    private volatile CompletableFuture<Boolean> mayOpen = CompletableFuture.completedFuture(true);

    private Concord member;
    private Served served;
    private Proxy proxy;
    private Client client;
    private Store store;

    @BeforeEach
    void open() throws IOException {
        member = Concord.inMemory(Settings.defaults(), List.of(this), Surroundings.REAL);
        served = Served.over(member);
        proxy = new Proxy(served.address());
        client = Clients.patient(proxy.address()).connect();
        store = client.store();
    }

    @AfterEach
    void end() throws IOException {
        mayOpen.complete(true);
        client.close();
        proxy.close();
        served.close();
        member.close();
    }

    @Override
    public void on(Event event) {}

    @Override
    public Optional<RequestObserver> requests() {
        return Optional.of(request -> {
            if (request.route().endsWith("Session/Open")) {
                openings.incrementAndGet();
                isReplaced = member.status().revision() > 0;
                mayOpen.join();
            }
            return RequestObserver.Observation.NONE;
        });
    }

    private static List<CompletableFuture<Void>> inThreads(int count, Runnable call) {
        return IntStream.range(0, count)
                .mapToObj(_ -> CompletableFuture.runAsync(call, Thread::startVirtualThread))
                .toList();
    }

    @Test
    void threadsThatWaitShareOneSessionAndKeepTheirOwnTimeouts() {
        mayOpen = new CompletableFuture<>();
        var writes = inThreads(200, () -> store.put("x", Value.of(1)));
        Await.until("one of them asks for a session", () -> openings.get() > 0);
        Store hurried = store.timeout(Duration.ofMillis(600));
        assertThrows(ConcordException.Timeout.class, () -> hurried.put("x", Value.of(2)));

        mayOpen.complete(true);

        writes.forEach(CompletableFuture::join);
        assertTrue(openings.get() < 10, openings + " requests for 200 threads");
        assertFalse(isReplaced);
        assertEquals(200, member.status().revision());
    }

    @Test
    @Tag("long")
    void aThreadThatWaitsLearnsWhyThereIsNoSession() {
        String nowhere = "http://127.0.0.1:" + FreePorts.find(1).getFirst();
        try (Client lost = Clients.patient(nowhere).connect()) {
            var _ = lost.store().async().put("x", Value.of(1));
            Store hurried = lost.store().timeout(Duration.ofSeconds(1));

            for (int i = 0; i < 2; i++) { // the first may itself have had the turn
                var failure =
                        CompletableFuture.supplyAsync(
                                () ->
                                        assertThrows(
                                                ConcordException.Unavailable.class,
                                                () -> hurried.put("x", Value.of(2))),
                                Thread::startVirtualThread);
                assertInstanceOf(ConnectException.class, failure.join().getCause());
            }
        }
    }

    /// Makes a client's first writes, all at once.
    private void burst(int count, Put put) {
        mayOpen = new CompletableFuture<>();
        List<Thread> writers = new CopyOnWriteArrayList<>();
        var writes =
                inThreads(
                        count,
                        () -> {
                            writers.add(Thread.currentThread());
                            assertTrue(store.put(put).done());
                        });
        Await.until("all have begun", () -> writers.size() == count);
        for (Thread writer : writers) {
            Await.until("it waits", () -> writer.getState() == Thread.State.TIMED_WAITING);
        }
        mayOpen.complete(true);
        writes.forEach(CompletableFuture::join);
    }

    /// Asserts that a write gets its result although the first response is lost.
    private void assertKeepsAResultOf(int bytes) {
        Value before = Value.raw(new byte[bytes]);
        long revision = member.store().put("kept", before).revision();
        proxy.drop(true);
        var write = store.async().put(Put.of("kept", Value.of(1)).returningPrevious());
        Await.until("the server has written", () -> member.status().revision() > revision);
        proxy.cut();
        proxy.drop(false);

        assertEquals(before, write.join().previous().orElseThrow().value());
    }

    private static Put replacing(int bytes) {
        byte[] value = new byte[bytes];
        new Random(1).nextBytes(value);
        return Put.of("large", Value.raw(value)).returningPrevious();
    }

    @Test
    @Tag("long")
    void aBurstOfLargeResultsLeavesRoomForTheNextResult() {
        burst(200, replacing(20_000));
        store.put("x", Value.of(1));

        assertKeepsAResultOf(200);
        assertFalse(isReplaced);
    }

    @Test
    @Tag("long")
    void largeResultsOfOneThreadDoNotSpreadOverTheLanesOfABurst() {
        burst(200, Put.of("x", Value.of(1)));
        for (int i = 0; i < 150; i++) {
            assertTrue(store.put(replacing(20_000)).done());
        }

        assertKeepsAResultOf(100_000);
    }

    @Test
    @Tag("long")
    void aSessionThatTheLanesOfABurstHaveFilledIsReplaced() {
        burst(13_000, Put.of("x", Value.of(1)));
        store.put("x", Value.of(1));

        assertKeepsAResultOf(200);
        assertTrue(isReplaced);
    }
}
