package concord.spring;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.Range;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.cache.Cache;

/// A change of a row while its old content is being loaded.
@Timeout(300)
class CacheLoadTest {

    @AutoClose private final Concord member = Concord.inMemory();
    private final Cache cache = instance();

    private Cache instance() {
        return new StoreCacheManager(member.store(), Duration.ofMinutes(1)).getCache("rows");
    }

    static Stream<Named<Consumer<Cache>>> changes() {
        return Stream.of(
                Named.of("evict", it -> it.evict(7)),
                Named.of("evictIfPresent", it -> it.evictIfPresent(7)),
                Named.of("clear", Cache::clear),
                Named.of("put", it -> it.put(7, "new")));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void theOldResultIsNotKept(Consumer<Cache> change) {
        for (Cache changer : new Cache[] {cache, instance()}) {
            cache.clear();
            cache.get(
                    7,
                    () -> {
                        change.accept(changer);
                        return "old";
                    });
            assertEquals("new", cache.get(7, () -> "new"));
        }
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aLaterCallerDoesNotJoinTheOldLoad(Consumer<Cache> change) throws Exception {
        for (Cache changer : new Cache[] {cache, instance()}) {
            cache.clear();
            var hasRead = new CountDownLatch(1);
            var row = new CompletableFuture<String>();
            var old =
                    cache.retrieve(
                            7,
                            () -> {
                                hasRead.countDown();
                                return row;
                            });
            hasRead.await();

            change.accept(changer);
            assertEquals("new", cache.retrieve(7, () -> completedFuture("new")).get());
            row.complete("old");
            assertEquals("old", old.get());
            assertEquals("new", cache.get(7, String.class));
        }
    }

    @Test
    void anEvictionOfAnotherKeyDoesNotDisturbALoad() {
        cache.get(
                7,
                () -> {
                    assertNull(instance().get(7));
                    cache.evict(8);
                    return "row";
                });
        assertEquals("row", cache.get(7, String.class));
    }

    @Test
    void aLoadWithoutAResultToKeepLeavesNothingBehind() {
        assertThrows(
                Cache.ValueRetrievalException.class,
                () -> cache.get(7, () -> Integer.parseInt("x")));
        cache.get(8, () -> new byte[20_000_000]);
        assertEquals(0, member.store().count(Range.prefix("cache/")));
    }
}
