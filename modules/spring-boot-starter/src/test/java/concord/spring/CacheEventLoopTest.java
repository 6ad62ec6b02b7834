package concord.spring;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Store;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationKind;
import concord.testkit.Await;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/// Spring's annotations on reactive methods, while the store's writes stall or fail.
@Timeout(300)
class CacheEventLoopTest {

    @RegisterExtension final Applications applications = new Applications();

    private final ConfigurableApplicationContext context =
            applications.start(
                    "concord.in-memory=true concord.cache.ttl=10m", Rows.class, Faults.class);
    private final Rows rows = context.getBean(Rows.class);
    private final Faults faults = context.getBean(Faults.class);
    private final Store store = context.getBean(Store.class);
    private final Cache cache =
            requireNonNull(context.getBean(CacheManager.class).getCache("rows"));

    @EnableCaching
    static class Rows {
        @Cacheable(cacheNames = "rows", key = "#p0")
        public Mono<String> read(int id, String row) {
            return Mono.just(row);
        }

        @CachePut(cacheNames = "rows", key = "#p0")
        public Mono<String> write(int id, String row) {
            return Mono.just(row);
        }

        @CacheEvict("rows")
        public Mono<String> delete(int id) {
            return Mono.just("deleted");
        }

        @CacheEvict(cacheNames = "rows", beforeInvocation = true)
        public Mono<String> deleteAtOnce(int id) {
            return Mono.just("deleted");
        }

        @CacheEvict(cacheNames = "rows", allEntries = true)
        public Mono<String> deleteAll() {
            return Mono.just("deleted");
        }
    }

    static class Faults implements OperationListener {
        volatile CompletableFuture<Boolean> stall = CompletableFuture.completedFuture(true);
        volatile boolean isDown;

        @Override
        public Observation begin(OperationCall call) {
            if (call.kind().nature() != OperationKind.Nature.READ && stall.join() && isDown) {
                throw new ConcordException.Unavailable("expected by the test");
            }
            return Observation.NONE;
        }
    }

    @AfterEach
    void resume() {
        faults.stall.complete(true);
    }

    private static String onLoop(Callable<Mono<String>> call) throws Exception {
        return Mono.fromCallable(call)
                .flatMap(it -> it)
                .subscribeOn(Schedulers.single())
                .toFuture()
                .get(20, TimeUnit.SECONDS);
    }

    @Test
    void writesDoNotHoldTheLoopUpAndLaterReadsSeeThemInOrder() throws Exception {
        Stream.of(1, 2, 3, 4).forEach(id -> cache.put(id, "old"));
        faults.stall = new CompletableFuture<>();
        onLoop(() -> rows.write(1, "first"));
        onLoop(() -> rows.delete(1));
        onLoop(() -> rows.write(1, "last"));
        onLoop(() -> rows.delete(2));
        onLoop(() -> rows.deleteAtOnce(3));
        assertEquals("old", onLoop(() -> rows.read(4, "loaded")), "another key does not wait");
        var reads = Stream.of(1, 2, 3).map(id -> rows.read(id, "loaded").toFuture()).toList();
        resume();
        assertEquals(
                List.of("last", "loaded", "loaded"),
                reads.stream().map(CompletableFuture::join).toList());

        faults.stall = new CompletableFuture<>();
        onLoop(() -> rows.write(1, "cleared"));
        onLoop(() -> rows.write(2, "cleared"));
        onLoop(rows::deleteAll);
        onLoop(() -> rows.write(3, "kept"));
        resume();
        Stream.of(1, 2, 4).forEach(id -> assertNull(cache.get(id)));
        assertEquals("kept", cache.get(3, String.class));
    }

    @Test
    void aWriteThatFailsEvictsItsKeyOnceTheStoreIsBack() throws Exception {
        Stream.of(1, 2).forEach(id -> cache.put(id, "old"));
        faults.isDown = true;
        onLoop(() -> rows.write(1, "new"));
        onLoop(() -> rows.delete(2));
        assertThrows(ConcordException.Unavailable.class, () -> cache.get(2));
        assertThrows(ConcordException.Unavailable.class, () -> cache.evict(3), "off the loop");

        faults.isDown = false;
        Await.until("the evictions", () -> context.getBean(Concord.class).status().keys() == 0);
    }

    @Test
    void aStopWaitsForTheWrites() throws Exception {
        cache.put(1, "old");
        faults.stall = new CompletableFuture<>();
        onLoop(() -> rows.delete(1));
        Thread stop = Thread.ofPlatform().start(context::close);
        Await.until("the stop to wait", () -> stop.getState() == Thread.State.WAITING);
        assertTrue(store.get("cache/rows/1").isPresent(), "the store is still open");
        resume();
        stop.join();
    }
}
