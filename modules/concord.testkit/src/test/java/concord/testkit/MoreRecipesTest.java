package concord.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Range;
import concord.core.Store;
import concord.core.recipe.Barrier;
import concord.core.recipe.Lock;
import concord.core.recipe.ReadWriteLock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A read-write lock and a barrier.
class MoreRecipesTest {

    private static final Duration TTL = Duration.ofSeconds(10);
    private static final Duration LONG = Duration.ofMinutes(1);

    private final Concord concord = Concord.inMemory();
    private final ReadWriteLock lock = new ReadWriteLock(concord.store(), "table", TTL);

    @AfterEach
    void close() {
        concord.close();
    }

    @Test
    void manyReadOrOneWrites() {
        Lock.Held first = lock.read(Duration.ZERO).orElseThrow();
        Lock.Held second = lock.read(Duration.ZERO).orElseThrow();
        assertTrue(second.token() > first.token());
        first.close();
        assertEquals(Optional.empty(), lock.write(Duration.ofMillis(50)));
        second.close();
        try (Lock.Held writes = lock.write(Duration.ZERO).orElseThrow()) {
            assertTrue(writes.isHeld());
            assertEquals(Optional.empty(), lock.read(Duration.ZERO));
            assertEquals(Optional.empty(), lock.write(Duration.ZERO));
        }
        lock.read(Duration.ZERO).orElseThrow().close();
    }

    @Test
    void aWaitingWriterIsNotOvertaken() throws Exception {
        Lock.Held reads = lock.read(Duration.ZERO).orElseThrow();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Lock.Held> writer = threads.submit(() -> lock.write(LONG).orElseThrow());
            Await.until("a writer", () -> concord.store().count(Range.prefix("rwlocks/")) == 2);
            assertEquals(Optional.empty(), lock.read(Duration.ZERO));
            reads.close();
            writer.get().close();
        }
        lock.read(Duration.ZERO).orElseThrow().close();
    }

    @Test
    void aBarrierOpensWhenAllAreThere() throws Exception {
        Barrier barrier = new Barrier(concord.store(), "start", 3, TTL);
        assertFalse(barrier.await(Duration.ofMillis(50)));
        List<Future<Boolean>> parties = new ArrayList<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 3; i++) {
                parties.add(threads.submit(() -> barrier.await(LONG)));
            }
            for (Future<Boolean> party : parties) {
                assertTrue(party.get());
            }
        }
        assertTrue(barrier.await(Duration.ZERO), "it stays open");
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", ""})
    void aPartyMayCleanUpAfterItsOwnAwait(String deleted) throws Exception {
        Store store = concord.store();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int round = 0; round < 50; round++) {
                String name = "round-" + round;
                Callable<Boolean> party =
                        () -> {
                            boolean hasPassed = new Barrier(store, name, 3, TTL).await(LONG);
                            store.deleteRange(Range.prefix("barriers/" + name + "/" + deleted));
                            return hasPassed;
                        };
                for (Future<Boolean> passed : threads.invokeAll(List.of(party, party, party))) {
                    assertTrue(passed.get(), name);
                }
            }
        }
    }
}
