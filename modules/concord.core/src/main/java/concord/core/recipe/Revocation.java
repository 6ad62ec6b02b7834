package concord.core.recipe;

import static java.lang.System.Logger.Level.DEBUG;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import concord.core.ConcordException;
import concord.core.Store;
import concord.core.hold.Background;
import concord.core.hold.Stopwatch;
import concord.core.log.QueuedLogger;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

/// Revokes a lease that may exist. It never throws: a failed attempt is repeated in the background
/// until one succeeds or the lease has expired. A refusal is logged.
final class Revocation {

    private static final System.Logger LOG = QueuedLogger.named("concord");

    private static final long FIRST_RETRY_NANOS = 100_000_000;
    private static final long LONGEST_RETRY_NANOS = 1_000_000_000;

    /// The timeout of the first attempt to revoke the lease; the second gets twice as long.
    ///
    /// An attempt at a member that is cut off can use up its whole timeout. Two attempts are short
    /// because, behind a load balancer, the second can reach the same member before it notices that
    /// it is cut off.
    private static final long FIRST_REVOCATION_NANOS = 1_000_000_000;

    /// The timeout of each attempt to revoke the lease in the background.
    private static final long REVOCATION_NANOS = 5_000_000_000L;

    private final RecipeStore store;
    private final Lane revocations;
    private final long id;
    private final long ttlNanos;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    Revocation(RecipeStore store, long id, Duration ttl) {
        this.store = store;
        this.revocations = store.runtime().revocations;
        this.id = id;
        this.ttlNanos = NANOSECONDS.convert(ttl);
    }

    /// Revokes on the calling thread, and continues in the background after the given time.
    ///
    /// @param whenGone runs once the lease is revoked or given up; it must not block
    void run(Duration timeout, Runnable whenGone) {
        Deadline time = Deadline.of(store.background(), timeout);
        // Interruption is a common reason to release a lease, and must not prevent it.
        boolean wasInterrupted = Thread.interrupted();
        try {
            if (tryRevoke(store.limited(FIRST_REVOCATION_NANOS))
                    || (!time.isOver()
                            && tryRevoke(
                                    store.limited(
                                            Math.min(
                                                    time.leftNanos(), 2 * FIRST_REVOCATION_NANOS))))
                    || (!time.isOver() && tryRevoke(time.strict(store)))) {
                whenGone.run();
            } else {
                revokeAfter(FIRST_RETRY_NANOS, Stopwatch.start(store.background()), whenGone);
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /// Revokes in the background.
    void start() {
        revokeAfter(0, Stopwatch.start(store.background()), () -> {});
    }

    /// Backs off exponentially until the lease is gone or has expired.
    private void revokeAfter(long pauseNanos, Stopwatch ended, Runnable whenGone) {
        long next = Math.clamp(2 * pauseNanos, FIRST_RETRY_NANOS, LONGEST_RETRY_NANOS);
        var _ =
                revocations.after(
                        pauseNanos,
                        () -> {
                            if (tryRevoke(store.limited(REVOCATION_NANOS))
                                    || ended.leastNanos() >= ttlNanos) {
                                whenGone.run();
                            } else {
                                revokeAfter(next, ended, whenGone);
                            }
                        });
    }

    /// @return false if the lease may still exist, and another attempt may succeed
    private boolean tryRevoke(Store view) {
        try {
            view.leases().revoke(id);
            return true;
        } catch (ConcordException.NotFound e) {
            return true;
        } catch (ConcordException e) {
            if (!e.isTransient() && !hasWarned.getAndSet(true)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Lease "
                                + id
                                + " cannot be revoked, so its lock or other keys stay until its TTL"
                                + " ends: "
                                + e.getMessage());
            }
            return !store.isRetryable(e);
        } catch (Throwable e) {
            Background.log(DEBUG, "The revocation of a lease has failed, and is retried.", e);
            return false;
        }
    }
}
