package concord.core.recipe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Eventually;
import concord.core.Key;
import concord.core.Lifetime;
import concord.core.Put;
import concord.core.Range;
import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.core.facade.StoreFacade;
import concord.core.hold.Supervisor;
import concord.core.request.Handler;
import concord.core.request.KeyRequest;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Work that is to move or to stop is asked first, and can write its last checkpoint.
@Timeout(120)
class PlannedStopTest {

    private static final Duration LONG = Duration.ofHours(1);

    private final Concord concord = Concord.inMemory();
    private final CountDownLatch begun = new CountDownLatch(1);

    /// Like a client's or a follower's, its writes fail on an interrupted thread.
    private final Store store =
            Intercepted.store(
                    concord.store(),
                    (request, _) -> {
                        if (request instanceof KeyRequest.Execute
                                && Thread.currentThread().isInterrupted()) {
                            throw new ConcordException.Unavailable("interrupted");
                        }
                    });

    @AfterEach
    void close() {
        concord.close();
    }

    private void stop(PartitionWork work) throws InterruptedException {
        try (Assignment _ = store.partitions("relay", 1, LONG).join("ada", work)) {
            begun.await();
        }
    }

    private void checkpoint(Txn fence) {
        var _ = store.txn(fence.then(Put.of("offset", Value.of(7))));
    }

    /// Stands for a step that takes long, and leaves the flag set.
    private void spinUntilInterrupted() {
        begun.countDown();
        while (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    void aPartitionWritesItsCheckpointAfterItsInterrupt() throws InterruptedException {
        stop(partition -> {
            spinUntilInterrupted();
            checkpoint(partition.fence());
        });

        assertTrue(store.get("offset").isPresent());
    }

    @Test
    void aLeaderWritesItsCheckpointAfterItsInterrupt() throws InterruptedException {
        try (Candidacy candidacy =
                store.election("boss", LONG).nominate("ada", _ -> {}, () -> {})) {
            candidacy.whileLeader(token -> {
                spinUntilInterrupted();
                checkpoint(candidacy.fence(token));
            });
            begun.await();
        }

        assertTrue(store.get("offset").isPresent());
    }

    @Test
    void aLoopOfFencedWritesStillEnds() throws InterruptedException {
        stop(partition -> {
            begun.countDown();
            while (true) {
                checkpoint(partition.fence());
            }
        });

        assertEquals(0, store.count(Range.prefix("partitions/")));
    }

    @Test
    void workIsAskedBeforeItIsInterruptedAndIsInterruptedUntilItReturns()
            throws InterruptedException {
        var time = new ManualBackground();
        var supervisor = new Supervisor(time, Key.of("hold"), () -> true, LONG);

        assertTrue(
                supervisor.run(() -> {
                    supervisor.stop();
                    time.advance(Duration.ofMillis(249));
                    assertFalse(supervisor.isHeld() || Thread.interrupted());
                    time.advance(Duration.ofMillis(1));
                    assertTrue(Thread.interrupted());
                    time.advance(Duration.ofMillis(500));
                    assertTrue(Thread.interrupted());

                    supervisor.abort();
                    assertTrue(Thread.interrupted());
                    time.advance(Duration.ofMillis(100));
                    assertTrue(Thread.currentThread().isInterrupted());
                    assertFalse(supervisor.hasEnded());
                }));
        assertTrue(supervisor.hasEnded());
        assertFalse(Thread.interrupted());
    }

    @Test
    @Tag("long")
    void anInstanceKeepsThePartitionsThatWorkAndHandsOnTheOneThatFails() {
        Partitions relay = store.partitions("relay", 4, LONG);
        Set<Long> tokensOfFirst = ConcurrentHashMap.newKeySet();
        PartitionWork failsAtOne =
                partition -> {
                    if (partition.number() == 1) {
                        throw new IllegalStateException("expected by the test");
                    } else if (partition.number() == 0) {
                        tokensOfFirst.add(partition.token());
                    }
                };
        try (Assignment ada = relay.join("ada", failsAtOne);
                Assignment bob = relay.join("bob", _ -> {})) {
            Eventually.await(() ->
                    bob.partitions().contains(1)
                            && ada.problem().orElse("").contains("IllegalStateException")
                            && LockMonitor.of(store).problems(Claim.Kind.PARTITION).size() == 1);

            assertEquals(1, tokensOfFirst.size());
            assertTrue(ada.partitions().contains(0));
        }
        assertEquals(List.of(), LockMonitor.of(store).problems(Claim.Kind.PARTITION));
    }

    @Test
    void nestedWorkIsNotInterruptedInItsCheckpointEither() {
        var time = new ManualBackground();
        Key key = Key.of("hold");
        var supervisor = new Supervisor(time, key, () -> true, LONG);
        Store slow =
                Intercepted.store(
                        store,
                        (_, _) -> {
                            supervisor.stop();
                            time.advance(Duration.ofSeconds(1));
                        });

        Txn write = Txn.when(key, Condition.ABSENT).then(Put.of("offset", Value.of(7)));
        assertTrue(
                supervisor.run(
                        () -> supervisor.run(() -> assertTrue(slow.txn(write).succeeded()))));

        assertTrue(store.get("offset").isPresent());
    }

    @Test
    void workThatClosesItsAssignmentWaitsForTheCheckpointsOfTheOthers() {
        var self = new CompletableFuture<Assignment>();
        var sawCheckpoint = new CompletableFuture<Boolean>();
        PartitionWork work =
                partition -> {
                    if (partition.number() == 0) {
                        spinUntilInterrupted();
                        checkpoint(partition.fence());
                    } else {
                        begun.await();
                        self.join().close();
                        sawCheckpoint.complete(concord.store().get("offset").isPresent());
                    }
                };

        self.complete(store.partitions("relay", 2, LONG).join("ada", work));

        assertTrue(sawCheckpoint.join());
    }

    @Test
    void aPartitionThatIsTakenWhileItsInstanceLeavesDoesNotWaitForOtherWork()
            throws InterruptedException {
        var mayReturn = new CompletableFuture<Boolean>();
        PartitionWork hangs =
                _ -> {
                    begun.countDown();
                    mayReturn.join();
                };
        try (Assignment ada = store.partitions("relay", 1, LONG).join("ada", hangs)) {
            begun.await();
            long lease = store.get("partitions/relay/0").orElseThrow().lease().orElseThrow();

            ada.leave();
            Eventually.await(() -> store.count(Range.prefix("partitions/")) == 1);
            store.put("partitions/relay/1", "taken late", Lifetime.lease(lease));

            Eventually.await(() -> store.get("partitions/relay/1").isEmpty());
            assertTrue(store.get("partitions/relay/0").isPresent());
            mayReturn.complete(true);
        }
    }

    @Test
    @Tag("long")
    void workStartsAgainInAStoreWhoseTokensHaveGoneBack() throws InterruptedException {
        BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();
        try (Concord older = Concord.inMemory()) {
            older.store().lock("first", LONG).acquire(LONG).orElseThrow().close();
            store.lock("first", LONG).acquire(LONG).orElseThrow().close();
            IntStream.range(0, 1000).forEach(it -> store.put("filler", it));
            var current = new AtomicReference<>((StoreFacade) concord.store());
            InvocationHandler calls =
                    (_, method, arguments) -> {
                        try {
                            return method.invoke(current.get().handler(), arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    };
            var handler =
                    (Handler)
                            Proxy.newProxyInstance(
                                    getClass().getClassLoader(),
                                    new Class<?>[] {Handler.class},
                                    calls);
            Store moving = new StoreFacade(handler, current.get().context());
            try (Assignment _ =
                    moving.partitions("relay", 1, Duration.ofSeconds(3))
                            .join("ada", it -> tokens.add(it.token()))) {
                long high = tokens.take();
                current.set((StoreFacade) older.store());

                while (tokens.take() > high - 900) {} // a busy machine may lose the first lease
            }
        }
    }
}
