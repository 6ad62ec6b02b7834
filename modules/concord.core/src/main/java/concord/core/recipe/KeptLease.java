package concord.core.recipe;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.WARNING;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import concord.core.ConcordException;
import concord.core.Lease;
import concord.core.Store;
import concord.core.hold.Background;
import concord.core.hold.Stopwatch;
import concord.core.hold.Validity;
import concord.core.log.QueuedLogger;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/// A lease that is renewed automatically until closed. Its keys live as long as this process and
/// expire within the TTL after it dies.
///
/// ```java
/// KeptLease lease = KeptLease.grant(store, Duration.ofSeconds(10));
/// store.put("services/orders/1", "10.0.0.1:80", Lifetime.lease(lease.id()));
/// lease.onLost(() -> System.out.println("grant a new lease, and register again"));
/// ```
///
/// The lease is considered lost once no keep-alive has been acknowledged for the TTL, by the local
/// clock alone. A partitioned holder therefore detects the loss before the lease expires. If the
/// lease is revoked, or the store is restored without it, the next keep-alive detects that.
///
/// If only the wall clock says that the TTL has passed, the machine was suspended or the clock was
/// stepped. An immediate keep-alive decides which, and the lease is lost unless that succeeds.
///
/// It is thread-safe. A lost lease stays lost, and the deletion of a key goes unnoticed; a
/// [Registration] repairs both. Close it before its store.
public final class KeptLease implements AutoCloseable {

    private static final System.Logger LOG = QueuedLogger.named("concord");
    private static final long LONGEST_NANOS = Long.MAX_VALUE / 2;

    private static final long SHORTEST_CALL_NANOS = 1_000_000;

    /// The timeout of the keep-alive that tells a step of the wall clock from a suspend.
    private static final long CONFIRM_NANOS = 2_000_000_000;

    /// The interval at which the wall clock is compared with the monotonic clock. A timer for the
    /// end of the TTL would not do, because timers stand still while the machine is suspended.
    private static final long CHECK_NANOS = 1_000_000_000;

    private enum End {
        CLOSED,
        LOST
    }

    private final RecipeStore store;
    private final RecipeRuntime runtime;
    private final long id;
    private final long validNanos;
    private final long periodNanos;
    private final Revocation revocation;
    private final CompletableFuture<End> end = new CompletableFuture<>();

    /// Whether a refused renewal has been logged.
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /// Started just before the last successful grant or keep-alive was sent. The store has started
    /// the TTL later than that, so the lease cannot expire before this stopwatch shows the TTL.
    private volatile Stopwatch kept;

    private volatile Predicate<Store> required = store -> true;
    private volatile Runnable afterRenewal = () -> {};
    private volatile Future<?> renewal;

    /// The next check of the clocks. It runs on the timer's own thread, so that the holder learns
    /// of the loss in time even while a renewal waits for its answer, or no thread can be had.
    private volatile Future<?> expiry;

    /// Starts to renew a lease.
    ///
    /// @param asked a stopwatch that was started before the grant was requested
    KeptLease(RecipeStore store, long id, Duration ttl, Stopwatch asked) {
        this.store = store;
        this.runtime = store.runtime();
        this.id = id;
        long ttlNanos = Math.min(NANOSECONDS.convert(ttl), LONGEST_NANOS);
        this.validNanos = Validity.of(Duration.ofNanos(ttlNanos)).toNanos();
        this.periodNanos = ttlNanos / 3;
        this.revocation = new Revocation(store, id, ttl);
        this.kept = asked;
        try {
            this.renewal = runtime.renewals.after(left() / 3, this::renew);
            this.expiry = runtime.background.after(untilCheck(), this::checkExpiry);
        } catch (Throwable noTimer) {
            close(Deadline.LEAVE, () -> {}); // or a late timer would renew it for nobody
            throw noTimer;
        }
        onEnd(() -> {
            renewal.cancel(false);
            expiry.cancel(false);
        });
    }

    /// Grants a lease and starts renewing it.
    ///
    /// @param ttl how long the lease survives its last keep-alive
    /// @throws ConcordException if the grant fails, as a write would
    public static KeptLease grant(Store store, Duration ttl) {
        return grant(RecipeRuntime.of(store), store, ttl);
    }

    /// @param granting the view of the store that grants the lease, with a timeout of its own
    static KeptLease grant(RecipeStore store, Store granting, Duration ttl) {
        Stopwatch asked = Stopwatch.start(store.background());
        Lease lease = granting.leases().grant(ttl);
        return new KeptLease(store, lease.id(), lease.ttl(), asked);
    }

    /// Returns how much longer the lease is certain to be valid, this long after a renewal was
    /// sent.
    private long leftAfter(long nanos) {
        return Math.max(0, validNanos - nanos);
    }

    /// Returns the lease id, for attaching keys.
    public long id() {
        return id;
    }

    /// Returns whether the lease cannot have expired and is not known to be gone. Once false, it
    /// stays false. After a suspend or a step of the wall clock, it asks the store first.
    public boolean isHeld() {
        if (!end.isDone() && leftAfter(kept.mostNanos()) == 0 && (left() == 0 || !tryRenewNow())) {
            lose(); // so that a late keep-alive cannot take this answer back
        }
        return !end.isDone();
    }

    /// Renews the lease on the calling thread, after the wall clock has jumped by about one TTL.
    private boolean tryRenewNow() {
        Stopwatch asked = kept.restarted();
        boolean wasInterrupted = Thread.interrupted(); // an interrupt must not fail the renewal
        try {
            return tryRenew(asked, CONFIRM_NANOS) && leftAfter(asked.mostNanos()) > 0;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Registers an action, which runs on its own thread once the lease is lost, even if that has
    /// already happened. Closing does not trigger it. If the system refuses that thread, the action
    /// runs on one that stands by.
    public void onLost(Runnable action) {
        onLostInline(runtime.background.prepare("concord-lost " + id, action));
    }

    /// Registers an action, which must not block, to run on the thread that detects the loss.
    void onLostInline(Runnable action) {
        onEnd(() -> {
            if (isLost()) {
                action.run();
            }
        });
    }

    /// Whether the lease has been given up as lost. Unlike [#isHeld], it checks no clock.
    boolean isLost() {
        return end.getNow(End.CLOSED) == End.LOST;
    }

    /// Sets the one action that follows each attempt to renew the lease. It must not block.
    void afterEachRenewal(Runnable action) {
        afterRenewal = action;
    }

    /// Registers an action, which must not block, for when the lease is lost or closed.
    void onEnd(Runnable action) {
        var _ = end.thenRun(() -> Background.runLogged(action));
    }

    /// Makes each renewal check a condition, and lose the lease if it is false.
    void require(Predicate<Store> condition) {
        required = condition;
    }

    /// Gives the lease up as lost, unless it has ended.
    void lose() {
        if (end.complete(End.LOST)) {
            revocation.start(); // the store may still have the lease
        }
    }

    /// Gives the lease up as lost after some time, unless it has ended by then.
    void loseAfter(Duration time) {
        Future<?> timer = runtime.background.after(NANOSECONDS.convert(time), this::lose);
        onEnd(() -> timer.cancel(false));
    }

    private void renew() {
        if (!isHeld()) {
            return;
        }
        Stopwatch asked = kept.restarted();
        // A failed renewal is retried sooner, because the lease may outlast the outage. The pause
        // counts from the sending of the request, so that a slow answer does not delay the next.
        long pause = tryRenew(asked, periodNanos) ? periodNanos : periodNanos / 4;
        if (isHeld()) {
            renewal = runtime.renewals.after(pause - asked.leastNanos(), this::renew);
            afterRenewal.run();
        }
    }

    /// Sends one keep-alive, and loses the lease if it is gone.
    ///
    /// @return whether the lease was renewed
    private boolean tryRenew(Stopwatch asked, long limitNanos) {
        long limit = Math.max(SHORTEST_CALL_NANOS, Math.min(limitNanos, left()));
        try {
            Store hurried = store.view().timeout(Duration.ofNanos(limit));
            hurried.leases().keepAlive(id);
            if (required.test(hurried)) {
                kept = asked;
                return true;
            }
            lose();
        } catch (ConcordException.NotFound e) {
            lose();
        } catch (ConcordException.Unauthorized | ConcordException.Forbidden e) {
            if (!hasWarned.getAndSet(true)) {
                LOG.log(
                        WARNING,
                        "Lease " + id + " cannot be renewed, and will be lost: " + e.getMessage());
            }
        } catch (ConcordException e) {
            // the store may still have the lease, and the next renewal may succeed
        } catch (Throwable e) {
            Background.log(
                    hasWarned.getAndSet(true) ? DEBUG : WARNING,
                    "A renewal of a lease has failed, and is retried.",
                    e);
        }
        return false;
    }

    /// Does not block. A lease whose next check cannot be scheduled is lost.
    private void checkExpiry() {
        boolean isScheduled = false;
        try {
            if (left() > 0 && !end.isDone()) {
                if (leftAfter(kept.mostNanos()) == 0) {
                    runtime.confirmations.run(this::isHeld);
                }
                expiry = runtime.background.after(untilCheck(), this::checkExpiry);
                isScheduled = true;
            }
        } finally {
            if (!isScheduled) {
                lose();
            }
        }
    }

    private long untilCheck() {
        long byBothClocks = leftAfter(kept.mostNanos());
        return Math.min(CHECK_NANOS, byBothClocks > 0 ? byBothClocks : left());
    }

    /// Returns the time that the lease has left by the monotonic clock alone.
    private long left() {
        return leftAfter(kept.leastNanos());
    }

    /// Revokes the lease, which deletes its keys. Never throws: a failed revocation is retried in
    /// the background until it succeeds or the lease expires. A refused one is logged.
    @Override
    public void close() {
        close(store.timeout(), () -> {});
    }

    /// Like [#close()], but continues in the background after the given time.
    ///
    /// @param whenGone runs once the lease is revoked or given up; it must not block
    void close(Duration timeout, Runnable whenGone) {
        end.complete(End.CLOSED);
        revocation.run(timeout, whenGone);
    }
}
