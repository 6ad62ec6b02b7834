package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.AsyncStore;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Get;
import concord.core.Got;
import concord.core.Outcome;
import concord.core.Put;
import concord.core.Settings;
import concord.core.Txn;
import concord.core.Value;
import concord.core.Written;
import concord.core.request.Futures;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.RequestObserver;
import concord.core.spi.Surroundings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/// Asynchronous writes that share a call. The proxy holds the first bytes back until all writes are
/// queued.
@Timeout(300)
@Isolated("its thousands of virtual threads would starve those of other tests")
class PipelineTest implements Observer {

    private final AtomicInteger calls = new AtomicInteger();
    private TwoProxies proxies;
    private AsyncStore async;

    @BeforeEach
    void open() throws IOException {
        Settings settings = Settings.parse(Map.of("limits.value-max-bytes", "1KiB"));
        proxies = TwoProxies.to(Concord.inMemory(settings, List.of(this), Surroundings.REAL));
        async = proxies.client().store().async();
        pause(true);
    }

    private void pause(boolean isPaused) {
        proxies.one().pause(isPaused);
        proxies.other().pause(isPaused);
    }

    @AfterEach
    void end() throws IOException {
        proxies.close();
    }

    @Override
    public void on(Event event) {}

    @Override
    public Optional<RequestObserver> requests() {
        return Optional.of(request -> {
            if (request.route().endsWith("/Pipeline")) {
                calls.incrementAndGet();
            }
            return RequestObserver.Observation.NONE;
        });
    }

    private static Throwable failure(CompletableFuture<?> write) {
        return Futures.cause(assertThrows(CompletionException.class, write::join));
    }

    @Test
    void manyWritesTakeFewCallsAndOneRevisionEach() {
        var writes = IntStream.range(0, 4_000).mapToObj(i -> async.put("x", Value.of(i))).toList();
        pause(false);

        for (int i = 0; i < writes.size(); i++) {
            assertEquals(i + 1, writes.get(i).join().revision());
        }
        assertTrue(calls.get() < 20, calls + " calls");
    }

    @Test
    void eachWriteHasItsOwnResultOrRefusal() {
        var first = async.put("x", Value.of(1));
        var second = async.put("x", Value.of(2));
        var leased = async.put(Put.of("x", Value.of(3)).lease(99));
        var conditional = async.put(Put.of("x", Value.of(4)).when(Condition.ABSENT));
        var tooMany =
                async.txn(
                        Txn.of(
                                IntStream.range(0, 501)
                                        .mapToObj(i -> Put.of("x", Value.of(i)))
                                        .toArray(Put[]::new)));
        var between = async.put("x", Value.of(5));
        var tooLarge = async.put("x", Value.raw(new byte[1 << 20]));
        var last = async.put(Put.of("x", Value.of(6)).returningPrevious());
        pause(false);

        assertEquals(Value.of(5), last.join().previous().orElseThrow().value());
        assertEquals(
                List.of(1L, 2L, 3L, 4L),
                List.of(first, second, between, last).stream()
                        .map(it -> it.join().revision())
                        .toList());
        assertInstanceOf(ConcordException.NotFound.class, failure(leased));
        assertEquals(Outcome.CONDITION_FAILED, conditional.join().outcome());
        assertInstanceOf(ConcordException.BatchTooLarge.class, failure(tooMany));
        assertInstanceOf(ConcordException.ValueTooLarge.class, failure(tooLarge));
    }

    @Test
    void writesThatTimeOutDoNotFailALaterOneWithMoreTime() {
        AsyncStore hurried = proxies.client().store().timeout(Duration.ofMillis(100)).async();
        var late = IntStream.range(0, 600).mapToObj(i -> hurried.put("x", Value.of(i))).toList();
        var patient = async.put("x", Value.of("last"));

        for (CompletableFuture<Written> write : late) {
            assertTrue(assertInstanceOf(ConcordException.class, failure(write)).isTransient());
        }
        pause(false);

        assertEquals(1, patient.join().revision());
    }

    @Test
    @Tag("long")
    void writesTimeOutBehindOneWithMoreTimeAndAreNeverSent() {
        var store = proxies.client().store();
        var patient = async.put("x", Value.of(1));
        AsyncStore hurried = store.timeout(Duration.ofMillis(200)).async();
        for (int round = 0; round < 2; round++) { // the second needs the room of the first
            var late = IntStream.range(0, 3_000).mapToObj(i -> hurried.put("x", Value.of(0)));
            for (CompletableFuture<Written> write : late.toList()) {
                assertInstanceOf(ConcordException.Timeout.class, failure(write));
            }
        }
        var last = async.put("x", Value.of(2));
        assertFalse(patient.isDone());
        pause(false);

        assertEquals(1, patient.join().revision());
        assertEquals(2, last.join().revision());
    }

    @Test
    void aTransactionThatOnlyReadsKeepsItsPlace() {
        var before = async.put("x", Value.of(1));
        var read = async.txn(Txn.of(Get.of("x")));
        var after = async.put("x", Value.of(2));
        pause(false);

        Got got = (Got) read.join().results().getFirst();
        assertEquals(before.join().revision(), got.entry().orElseThrow().modRevision());
        assertEquals(2, after.join().revision());
    }

    @Test
    void aCallbackMayWaitForALaterWrite() {
        var first = async.put("x", Value.of(1));
        var second = async.put("x", Value.of(2));
        var waiting = first.thenApply(_ -> second.join());
        pause(false);

        assertEquals(2, waiting.join().revision());
    }

    @Test
    @Tag("long")
    void callbacksMayWriteWhileTheClientIsFull() {
        // Callbacks that wait for room get a thread each, and so make thousands of calls at once.
        AsyncStore patient = proxies.client().store().timeout(Duration.ofHours(1)).async();
        List<CompletableFuture<Written>> chains = new ArrayList<>();
        for (int i = 0; i < 6_000; i++) {
            pause(i < 4_096); // until the client is full
            Value value = Value.of(i);
            chains.add(patient.put("a", value).thenCompose(_ -> patient.put("b", value)));
        }
        chains.forEach(CompletableFuture::join);
        assertEquals(12_000, proxies.concord().status().revision());
    }

    @Test
    void aCallbackThatBlocksDelaysNoWrite() {
        var store = proxies.client().store();
        var done = new CompletableFuture<Boolean>();
        var blocked = async.put("x", Value.of(1)).thenRun(done::join);
        pause(false);

        assertEquals(2, store.put("x", Value.of(2)).revision());

        done.complete(true);
        blocked.join();
    }
}
