package concord.core.recipe;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import concord.core.ConcordException;
import concord.core.Lease;
import concord.core.Store;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/// A lease that is renewed automatically until closed. Its keys live as long as this process and
/// expire within the TTL after it dies.
///
/// ```java
/// KeptLease lease = KeptLease.grant(store, Duration.ofSeconds(10));
/// store.put(Put.of("services/orders/" + id, Value.of(address)).lease(lease.id()));
/// lease.onLost(this::register);
/// ```
///
/// The lease is considered lost once no keep-alive has been acknowledged for the TTL, by the local
/// clock alone. A partitioned holder therefore detects the loss before another process can take
/// over.
public final class KeptLease implements AutoCloseable {

    private static final long LONGEST_NANOS = Long.MAX_VALUE / 2;

    /// The safety margin, as a divisor of the TTL. Log time may run 0.1% faster than the local
    /// clock, and both drift.
    private static final int CLOCK_MARGIN = 100;

    private static final long SHORTEST_CALL_NANOS = 1_000_000;
    private static final Duration FIRST_RETRY = Duration.ofMillis(100);

    private final Store store;
    private final Lease lease;
    private final Thread keeper;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();

    private volatile boolean closed;

    /// The [System#nanoTime] until which the lease is certain to be valid.
    private volatile long keptUntil;

    private KeptLease(Store store, Lease lease, long asked) {
        this.store = store;
        this.lease = lease;
        this.keptUntil = livesUntil(asked, lease);
        this.keeper = Thread.ofVirtual().name("concord-keep " + lease.id()).start(this::keepAlive);
    }

    /// Grants a lease and starts renewing it.
    ///
    /// @param ttl how long the lease survives its last keep-alive
    public static KeptLease grant(Store store, Duration ttl) {
        long asked = System.nanoTime();
        return new KeptLease(store, store.leases().grant(ttl), asked);
    }

    /// Returns the time until which a lease granted or renewed after `asked` is certain to be
    /// valid.
    private static long livesUntil(long asked, Lease lease) {
        long ttl = Math.min(NANOSECONDS.convert(lease.ttl()), LONGEST_NANOS);
        return asked + ttl - ttl / CLOCK_MARGIN;
    }

    /// Returns the lease id, for attaching keys.
    public long id() {
        return lease.id();
    }

    /// Returns whether the lease is certain to be valid. Once false, it stays false.
    public boolean isHeld() {
        return !closed && !lost.isDone() && System.nanoTime() - keptUntil < 0;
    }

    /// Registers an action to run on its own thread when the lease is lost, or immediately if it
    /// already is. Closing does not trigger it.
    public void onLost(Runnable action) {
        var _ = lost.thenRunAsync(action, Thread::startVirtualThread);
    }

    private void keepAlive() {
        long pause = NANOSECONDS.convert(lease.ttl().dividedBy(3));
        long next = pause;
        try {
            while (true) {
                Thread.sleep(Duration.ofNanos(Math.min(next, left())));
                long asked = System.nanoTime();
                if (left() == 0) {
                    break;
                }
                Duration limit =
                        Duration.ofNanos(Math.max(SHORTEST_CALL_NANOS, Math.min(pause, left())));
                try {
                    keptUntil =
                            livesUntil(asked, store.timeout(limit).leases().keepAlive(lease.id()));
                    next = pause;
                } catch (ConcordException.NotFound e) {
                    break;
                } catch (ConcordException e) {
                    next = pause / 4; // the lease may outlast the outage
                }
            }
            lost.complete(null);
            release(); // the lease may outlive the local estimate
        } catch (InterruptedException e) {
            // interrupted by close()
        }
    }

    private long left() {
        return Math.max(0, keptUntil - System.nanoTime());
    }

    /// Revokes the lease, which deletes its keys. Never throws: a failed revocation is retried in
    /// the background until it succeeds or the lease expires.
    @Override
    public void close() {
        closed = true;
        keeper.interrupt();
        release();
    }

    /// Revokes the lease even on an interrupted thread, since interruption is a common reason to
    /// release it.
    private void release() {
        boolean wasInterrupted = Thread.interrupted();
        try {
            if (!isRevoked()) {
                Thread.ofVirtual().name("concord-release " + lease.id()).start(this::releaseLater);
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Retries with exponential backoff until the lease is revoked or has expired.
    private void releaseLater() {
        try {
            Duration pause = FIRST_RETRY;
            for (Duration left = lease.ttl(); left.isPositive(); left = left.minus(pause)) {
                Thread.sleep(pause);
                if (isRevoked()) {
                    return;
                }
                pause = pause.multipliedBy(2);
            }
        } catch (InterruptedException e) {
            // the lease will expire
        }
    }

    /// Revokes the lease.
    ///
    /// @return false if the store did not confirm that it is gone
    private boolean isRevoked() {
        try {
            store.leases().revoke(lease.id());
            return true;
        } catch (ConcordException.NotFound e) {
            return true; // it has expired
        } catch (ConcordException e) {
            return false;
        }
    }
}
