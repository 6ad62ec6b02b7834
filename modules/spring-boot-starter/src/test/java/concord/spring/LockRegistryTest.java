package concord.spring;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Lifetime;
import concord.core.Range;
import concord.core.Store;
import concord.core.Value;
import concord.testkit.Await;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

/// Spring Integration's locks and leader election on a store.
class LockRegistryTest {

    private static final Duration TTL = Duration.ofMinutes(1);

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();
    private final StoreLockRegistry registry = new StoreLockRegistry(store, TTL);

    @AfterEach
    void close() {
        concord.close();
    }

    @Test
    void aLeaderThatLostItsLockResignsAndIsElectedAgain() throws InterruptedException {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        var initiator =
                new LockRegistryLeaderInitiator(
                        registry,
                        new DefaultCandidate("a", "leader") {
                            @Override
                            public void onGranted(Context context) {
                                events.add("granted");
                            }

                            @Override
                            public void onRevoked(Context context) {
                                events.add("revoked");
                            }
                        });
        initiator.setHeartBeatMillis(20);
        initiator.start();
        try {
            assertEquals("granted", events.poll(20, SECONDS));
            // A successor waits already, as after a pause of the leader.
            long lost = store.leases().list().getFirst().id();
            store.put("locks/leader/successor", Value.of("b"));
            store.leases().revoke(lost);
            assertEquals("revoked", events.poll(20, SECONDS));
            assertFalse(initiator.getContext().isLeader());

            store.delete("locks/leader/successor");
            assertEquals("granted", events.poll(20, SECONDS));
            assertTrue(initiator.getContext().isLeader());
        } finally {
            initiator.destroy();
        }
    }

    @Test
    void aBrokenLockIsFreeForAnotherThreadAndItsOldHolderIsTold() throws Exception {
        assertTrue(registry.obtain("job").tryLock());
        store.deleteRange(Range.prefix("locks/"));
        try (var next = Executors.newSingleThreadExecutor()) {
            assertTrue(next.submit(() -> registry.obtain("job").tryLock(10, SECONDS)).get());
            assertThrows(IllegalStateException.class, registry.obtain("job")::unlock);
            assertTrue(next.submit(() -> registry.obtain("job").isHeld()).get());
        }
        assertEquals(1, store.count(Range.prefix("locks/")));
    }

    @Test
    void aLockIsRememberedExactlyWhileItIsHeld() {
        assertTrue(registry.obtain("job").tryLock());
        System.gc();
        assertTrue(registry.obtain("job").tryLock());
        registry.obtain("job").unlock();
        System.gc();
        var lock = new WeakReference<>(registry.obtain("job"));
        registry.obtain("job").unlock();
        assertEquals(0, store.count(Range.prefix("locks/")));
        // The threads that renew leases let go of a released lock in their own time.
        Await.until(
                "the lock to be collected",
                () -> {
                    System.gc();
                    return lock.refersTo(null);
                });
    }

    @Test
    void aFullRegistryForgetsTheKeysOfUnusedLocksOnly() {
        assertTrue(registry.obtain("held").tryLock());
        WeakReference<String> unused = obtained(0);
        System.gc();
        IntStream.range(1, 1_000).forEach(this::obtained);
        System.gc();
        assertNull(unused.get());
        registry.obtain("held").unlock();
        assertEquals(0, store.count(Range.prefix("locks/")));
    }

    record Order(Object id) {}

    @Test
    void aKeyWhoseEqualCouldNameAnotherLockIsRefused() {
        byte[] bytes = {1};
        for (Object key :
                List.of(
                        bytes,
                        new Object(),
                        ByteBuffer.wrap(bytes),
                        List.of("a", bytes),
                        new Order(bytes),
                        Set.of("a", "b"),
                        Map.of("a", new Order(bytes)))) {
            assertThrows(IllegalArgumentException.class, () -> registry.obtain(key));
        }
        for (Object key :
                List.of(
                        "[B@1b6d3586",
                        7,
                        new UUID(1, 2),
                        new Order("ann@cafe"),
                        List.of("a", 1),
                        new TreeSet<>(Set.of("a", "b")))) {
            assertSame(registry.obtain(key.toString()), registry.obtain(key));
        }
    }

    private WeakReference<String> obtained(int number) {
        String key = "job" + number;
        registry.obtain(key);
        return new WeakReference<>(key);
    }

    @Test
    void aKeyWithASlashBlocksOnlyItselfAndIsStoredAsRelease01StoresIt() {
        long lease = store.leases().grant(TTL).id();
        store.put(
                "locks/orders/1/%016x".formatted(lease), Value.json("null"), Lifetime.lease(lease));
        assertFalse(registry.obtain("orders/1").tryLock());
        assertTrue(registry.obtain("orders").tryLock());
        registry.obtain("orders").unlock();
    }
}
