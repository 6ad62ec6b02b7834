package concord.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Lifetime;
import concord.core.Store;
import concord.core.Value;
import concord.core.recipe.KeptLease;
import concord.core.recipe.Lock;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class KeptLeaseTest {

    private static final Duration TTL = Duration.ofSeconds(1);

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();

    @AfterEach
    void close() {
        concord.close();
    }

    @Test
    void itsKeysLiveUntilItIsClosed() {
        AtomicInteger losses = new AtomicInteger();
        try (KeptLease lease = KeptLease.grant(store, TTL)) {
            lease.onLost(losses::incrementAndGet);
            store.put("service", Value.of("here"), Lifetime.lease(lease.id()));
            long granted = store.now().toEpochMilli();
            Await.until(
                    () -> "a time to live and a half",
                    Duration.ofSeconds(20),
                    () -> store.now().toEpochMilli() > granted + 1500);
            assertTrue(lease.isHeld());
            assertTrue(store.get("service").isPresent());
        }
        assertEquals(Optional.empty(), store.get("service"));
        assertEquals(0, losses.get(), "to close it is no loss");
    }

    @Test
    void aLossIsReportedOnceEvenToLateListeners() throws InterruptedException {
        CountDownLatch told = new CountDownLatch(2);
        try (KeptLease lease = KeptLease.grant(store, TTL)) {
            lease.onLost(told::countDown);
            store.leases().revoke(lease.id());
            Await.until(() -> "the loss", Duration.ofSeconds(20), () -> !lease.isHeld());
            lease.onLost(told::countDown);
            assertTrue(told.await(20, TimeUnit.SECONDS));
            assertFalse(lease.isHeld());
        }
    }

    @Test
    void aLockReportsItsLoss() throws InterruptedException {
        CountDownLatch told = new CountDownLatch(1);
        Lock lock = new Lock(store, "job", TTL);
        try (Lock.Held held = lock.acquire(Duration.ZERO).orElseThrow()) {
            held.onLost(told::countDown);
            store.leases().list().forEach(lease -> store.leases().revoke(lease.id()));
            assertTrue(told.await(20, TimeUnit.SECONDS));
            assertFalse(held.isHeld());
        }
    }

    @Test
    void aLockIsKeptAlthoughBothCallsOfEachRenewalAreSlow() {
        Duration ttl = Duration.ofSeconds(3);
        AtomicInteger renewals = new AtomicInteger();
        AtomicBoolean isAcquired = new AtomicBoolean();
        Store slow =
                proxy((_, called, arguments) -> {
                    Thread.sleep(550);
                    return called.invoke(store, arguments);
                });
        Store renewing =
                proxy((_, called, arguments) -> {
                    if (!called.getName().equals("timeout") || !isAcquired.get()) {
                        return called.invoke(store, arguments);
                    }
                    renewals.incrementAndGet();
                    return slow;
                });
        try (Lock.Held held = new Lock(renewing, "job", ttl).acquire(Duration.ZERO).orElseThrow()) {
            isAcquired.set(true);
            Await.until(
                    () -> "the third renewal",
                    Duration.ofSeconds(20),
                    () -> renewals.get() >= 3 || !held.isHeld());
            assertTrue(held.isHeld());
        }
    }

    private static Store proxy(InvocationHandler handler) {
        return (Store)
                Proxy.newProxyInstance(
                        Store.class.getClassLoader(), new Class<?>[] {Store.class}, handler);
    }
}
