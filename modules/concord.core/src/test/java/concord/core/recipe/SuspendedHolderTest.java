package concord.core.recipe;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Settings;
import concord.core.Store;
import concord.core.spi.Surroundings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// In a suspend, the store's time and the holder's wall clock go on without the holder's monotonic
/// clock. The TTL is so long that no regular renewal happens during a test.
class SuspendedHolderTest {

    private static final Duration TTL = Duration.ofMinutes(30);
    private static final Duration HOUR = Duration.ofHours(1);

    private final AtomicLong storeMillis = new AtomicLong();
    private final AtomicLong wallMillis = new AtomicLong();
    private final Concord concord =
            Concord.inMemory(
                    Settings.defaults(),
                    new Surroundings() {
                        @Override
                        public InstantSource wallClock() {
                            return () -> Instant.ofEpochMilli(storeMillis.get());
                        }
                    });
    private final Store store = concord.store();
    private final KeptLease lease = grant(TTL);

    private KeptLease grant(Duration ttl) {
        Stopwatch asked = Stopwatch.start(() -> Instant.ofEpochMilli(wallMillis.get()));
        return new KeptLease(store, store.leases().grant(ttl).id(), ttl, asked);
    }

    private void step(Duration time) {
        wallMillis.addAndGet(time.toMillis());
    }

    private void suspend(Duration time) {
        storeMillis.addAndGet(time.toMillis());
        step(time);
    }

    @AfterEach
    void close() {
        lease.close();
        concord.close();
    }

    @Test
    void aSuspendOfOneTtlEndsTheHold() {
        suspend(TTL);
        assertFalse(lease.isHeld());
        step(TTL.negated());
        assertFalse(lease.isHeld());
    }

    @Test
    void aHolderThatDoesNotAskIsTold() throws InterruptedException {
        var told = new CountDownLatch(1);
        lease.onLost(told::countDown);
        suspend(HOUR);
        assertTrue(told.await(20, TimeUnit.SECONDS));
    }

    @Test
    void aHolderThatWakesWithoutItsStoreHasLost() {
        concord.close();
        suspend(HOUR);
        assertFalse(lease.isHeld());
    }

    @Test
    void aLargeStepBackHidesNoSuspend() {
        step(HOUR.multipliedBy(-2));
        suspend(HOUR);
        assertFalse(lease.isHeld());
    }

    @Test
    void aStepAloneEndsNoHoldEvenOnAnInterruptedThread() {
        step(HOUR);
        assertTrue(lease.isHeld());
        step(HOUR.multipliedBy(-2));
        Thread.currentThread().interrupt();
        boolean isHeld = lease.isHeld();
        assertTrue(Thread.interrupted());
        assertTrue(isHeld);
    }

    @Test
    void aWallClockThatStandsStillLengthensNoHold() throws InterruptedException {
        var told = new CountDownLatch(1);
        try (KeptLease brief = grant(Duration.ofSeconds(1))) {
            brief.onLost(told::countDown);
            concord.close();
            assertTrue(told.await(20, TimeUnit.SECONDS));
        }
    }
}
