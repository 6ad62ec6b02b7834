package concord.core.recipe;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import concord.core.ConcordException;
import concord.core.Lease;
import concord.core.Store;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Predicate;

/// A lease that is renewed automatically until closed. Its keys live as long as this process and
/// expire within the TTL after it dies.
///
/// ```java
/// KeptLease lease = KeptLease.grant(store, Duration.ofSeconds(10));
/// store.put("services/orders/" + id, address, Lifetime.lease(lease.id()));
/// lease.onLost(this::register);
/// ```
///
/// The lease is considered lost once no keep-alive has been acknowledged for the TTL, by the local
/// clock alone. A partitioned holder therefore detects the loss before the lease expires. If the
/// lease is revoked, or the store is restored without it, the next keep-alive detects that.
public final class KeptLease implements AutoCloseable {

    private static final long LONGEST_NANOS = Long.MAX_VALUE / 2;

    /// The safety margin, as a divisor of the TTL. Log time may run 0.1% faster than the local
    /// clock, and both drift.
    private static final int CLOCK_MARGIN = 100;

    private static final long SHORTEST_CALL_NANOS = 1_000_000;
    private static final long FIRST_RETRY_NANOS = 100_000_000;

    private enum End {
        CLOSED,
        LOST
    }

    private final Store store;
    private final long id;
    private final long ttlNanos;
    private final long periodNanos;
    private final CompletableFuture<End> end = new CompletableFuture<>();

    /// The [System#nanoTime] until which the lease cannot expire.
    private volatile long keptUntil;

    private volatile Predicate<Store> required = store -> true;
    private volatile Future<?> renewal;

    /// Separate from the renewal, whose call may return late.
    private volatile Future<?> expiry;

    /// Starts to renew a lease.
    ///
    /// @param asked a [System#nanoTime] before its grant was requested
    KeptLease(Store store, long id, Duration ttl, long asked) {
        this.store = store;
        this.id = id;
        this.ttlNanos = Math.min(NANOSECONDS.convert(ttl), LONGEST_NANOS);
        this.periodNanos = ttlNanos / 3;
        this.keptUntil = livesUntil(asked);
        this.renewal = Background.after(left() / 3, this::renew);
        this.expiry = Background.after(left(), this::expire);
        onEnd(() -> {
            renewal.cancel(false);
            expiry.cancel(false);
        });
    }

    /// Grants a lease and starts renewing it.
    ///
    /// @param ttl how long the lease survives its last keep-alive
    public static KeptLease grant(Store store, Duration ttl) {
        long asked = System.nanoTime();
        Lease lease = store.leases().grant(ttl);
        return new KeptLease(store, lease.id(), lease.ttl(), asked);
    }

    /// Returns the time until which a lease granted or renewed after `asked` is certain to be
    /// valid.
    private long livesUntil(long asked) {
        return asked + ttlNanos - ttlNanos / CLOCK_MARGIN;
    }

    /// Returns the lease id, for attaching keys.
    public long id() {
        return id;
    }

    /// Returns whether the lease cannot have expired and is not known to be gone. Once false, it
    /// stays false.
    public boolean isHeld() {
        if (left() == 0) {
            lose(); // so that a late keep-alive cannot take this answer back
        }
        return !end.isDone();
    }

    /// Registers an action to run on its own thread when the lease is lost, or immediately if it
    /// already is. Closing does not trigger it.
    public void onLost(Runnable action) {
        Thread thread = Background.thread("concord-lost " + id, action);
        onEnd(() -> {
            if (end.join() == End.LOST) {
                thread.start();
            }
        });
    }

    /// Registers an action, which must not block, for when the lease is lost or closed.
    void onEnd(Runnable action) {
        var unused = end.thenRun(action);
    }

    /// Makes each renewal check a condition, and lose the lease if it is false.
    void require(Predicate<Store> condition) {
        required = condition;
    }

    /// Gives the lease up as lost, unless it has ended.
    void lose() {
        if (end.complete(End.LOST)) {
            releaseAfter(0); // the store may still have it
        }
    }

    private void renew() {
        long asked = System.nanoTime();
        if (!isHeld()) {
            return;
        }
        long limit = Math.max(SHORTEST_CALL_NANOS, Math.min(periodNanos, left()));
        long next = asked + periodNanos; // the time of slow calls is part of the period
        try {
            Store hurried = store.timeout(Duration.ofNanos(limit));
            hurried.leases().keepAlive(id);
            if (required.test(hurried)) {
                keptUntil = livesUntil(asked);
            } else {
                lose();
            }
        } catch (ConcordException.NotFound e) {
            lose();
        } catch (ConcordException e) {
            next = System.nanoTime() + periodNanos / 4; // the lease may outlast the outage
        }
        if (isHeld()) {
            renewal = Background.after(next - System.nanoTime(), this::renew);
        }
    }

    private void expire() {
        if (isHeld()) {
            expiry = Background.after(left(), this::expire);
        }
    }

    private long left() {
        return Math.max(0, keptUntil - System.nanoTime());
    }

    /// Revokes the lease, which deletes its keys. Never throws: a failed revocation is retried in
    /// the background until it succeeds or the lease expires.
    @Override
    public void close() {
        end.complete(End.CLOSED);
        // Interruption is a common reason to release a lease, and must not prevent it.
        boolean wasInterrupted = Thread.interrupted();
        try {
            if (!isRevoked()) {
                releaseAfter(FIRST_RETRY_NANOS);
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Retries with exponential backoff until the lease is revoked or has expired.
    private void releaseAfter(long pauseNanos) {
        var unused =
                Background.after(
                        pauseNanos,
                        () -> {
                            if (!isRevoked() && pauseNanos < ttlNanos / 2) {
                                releaseAfter(Math.max(FIRST_RETRY_NANOS, 2 * pauseNanos));
                            }
                        });
    }

    /// Revokes the lease.
    ///
    /// @return false if the store did not confirm that it is gone
    private boolean isRevoked() {
        try {
            store.leases().revoke(id);
            return true;
        } catch (ConcordException.NotFound e) {
            return true; // it has expired
        } catch (ConcordException e) {
            return false;
        }
    }
}
