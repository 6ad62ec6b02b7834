package concord.shedlock;

import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Consistency;
import concord.core.Delete;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Lifetime;
import concord.core.Put;
import concord.core.Store;
import concord.core.Value;
import concord.core.Written;
import concord.core.recipe.Claim;
import concord.core.recipe.LockMonitor;
import concord.core.recipe.LockObserver.Outcome;
import concord.core.recipe.LockRefusal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

/// A ShedLock provider that stores one key with a TTL per scheduled task, under `shedlock/`.
///
/// Unlocking works on an interrupted thread. If the store does not answer, the release is repeated
/// in the background until the lock would expire. An extension is repeated as long, on its caller's
/// thread.
///
/// Attempts and holds are reported to the store's [LockMonitor]. A hold counts as lost if the lock
/// is gone when its job unlocks or extends it.
public final class ConcordLockProvider implements ExtensibleLockProvider {

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Store store;
    private final boolean wraps;

    /// Creates a provider whose locks are shared by all users of the store. Its failures are
    /// [ConcordException]s.
    public ConcordLockProvider(Store store) {
        this(store, false);
    }

    private ConcordLockProvider(Store store, boolean wraps) {
        LockRefusal.check(store);
        this.store = store;
        this.wraps = wraps;
    }

    /// Returns a provider that reports failures as ShedLock's own providers do: as a
    /// [LockException], whose cause is the [ConcordException].
    ///
    /// @since 0.4.0
    public ConcordLockProvider throwingLockException() {
        return new ConcordLockProvider(store, true);
    }

    private RuntimeException reported(ConcordException failure) {
        return wraps ? new LockException(failure.toString(), failure) : failure;
    }

    /// ShedLock allows any time that is not negative.
    private static Duration ttl(Duration hold) {
        return hold.isZero()
                ? Duration.ofMillis(1)
                : Collections.min(List.of(hold, Lifetime.LONGEST_TTL));
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        Value owner = holder(UUID.randomUUID().toString(), "");
        LockMonitor.Attempt attempt =
                LockMonitor.of(store).begin(Claim.Kind.SHEDLOCK, configuration.getName());
        Outcome outcome = Outcome.FAILED;
        try {
            Optional<SimpleLock> held = new Held(configuration, owner, attempt).acquire();
            outcome = held.isPresent() ? Outcome.ACQUIRED : Outcome.BUSY;
            return held;
        } catch (ConcordException e) {
            throw reported(e);
        } finally {
            attempt.end(outcome);
        }
    }

    /// The value of a lock, as [Claim] reads it.
    private static Value holder(String id, String remark) {
        return Value.of(Instant.now() + " " + id + " " + Claim.thisProcess() + remark);
    }

    /// What the store has answered to a release.
    private enum Release {
        DONE,
        /// The lock had expired or was broken, or an earlier attempt has released it.
        NOT_HELD,
        UNANSWERED
    }

    private final class Held extends AbstractSimpleLock {

        private final Key key;

        /// Identifies the holder even after a write whose revision it never learned.
        private final Value owner;

        private final LockMonitor.Attempt attempt;

        /// The minimum hold time counts from here, since the write may have waited for a leader.
        private volatile long acquiredNanos = System.nanoTime();

        Held(LockConfiguration configuration, Value owner, LockMonitor.Attempt attempt) {
            super(configuration);
            this.key = Key.of(Claim.Kind.SHEDLOCK.prefix() + configuration.getName());
            this.owner = owner;
            this.attempt = attempt;
        }

        Optional<SimpleLock> acquire() {
            try {
                return write(Condition.ABSENT);
            } catch (ConcordException.Unavailable | ConcordException.Timeout e) {
                releaseLater(Duration.ZERO); // the write may take effect, but the task does not run
                throw e;
            }
        }

        Optional<SimpleLock> write(Condition condition) {
            Written written =
                    store.put(
                            Put.of(key, owner)
                                    .ttl(ttl(lockConfiguration.getLockAtMostFor()))
                                    .when(condition));
            acquiredNanos = System.nanoTime();
            return written.done() ? Optional.of(this) : Optional.empty();
        }

        /// Keeps trying while the lock lasts, because `KeepAliveLockProvider` renews no more after
        /// a failure. The revision keeps an attempt that arrives late from shortening a later one.
        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration longer) {
            Held extended = new Held(longer, owner, attempt);
            while (true) {
                try {
                    Optional<Entry> stored = store.reading(Consistency.STRONG).get(key);
                    if (stored.isEmpty() || !stored.get().value().equals(owner)) {
                        attempt.endHold(/* isLost= */ true);
                        return Optional.empty();
                    }
                    if (extended.write(Condition.modRevision(stored.get().modRevision()))
                            .isPresent()) {
                        return Optional.of(extended);
                    }
                } catch (ConcordException e) {
                    if (!e.isTransient()
                            || !left(lockConfiguration.getLockAtMostFor()).isPositive()
                            || Thread.currentThread().isInterrupted()) {
                        throw reported(e);
                    }
                    LockSupport.parkNanos(RETRY.toNanos());
                }
            }
        }

        @Override
        protected void doUnlock() {
            boolean wasInterrupted = Thread.interrupted();
            // Unless the store answers, only the clock can tell that the job has overrun its lock.
            boolean isLost = !left(lockConfiguration.getLockAtMostFor()).isPositive();
            try {
                Release release = release(lockConfiguration.getLockAtLeastFor());
                if (release != Release.UNANSWERED) {
                    isLost = release == Release.NOT_HELD;
                } else {
                    releaseLater(lockConfiguration.getLockAtLeastFor());
                }
            } catch (ConcordException e) {
                throw reported(e);
            } finally {
                attempt.endHold(isLost);
                if (wasInterrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }

        void releaseLater(Duration minimum) {
            CompletableFuture.delayedExecutor(
                            RETRY.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
                    .execute(() -> {
                        if (release(minimum) == Release.UNANSWERED
                                && left(lockConfiguration.getLockAtMostFor()).isPositive()) {
                            releaseLater(minimum);
                        }
                    });
        }

        /// Releases the lock now, or when its minimum hold time ends. An expired lock is left
        /// alone, because it may have a new owner.
        private Release release(Duration minimum) {
            Condition own = Condition.value(owner);
            Duration left = left(minimum);
            Value done = holder("done", " (finished)");
            try {
                boolean wasHeld =
                        left.isPositive()
                                ? store.put(Put.of(key, done).ttl(ttl(left)).when(own)).done()
                                : store.delete(Delete.of(key).when(own)).existed();
                return wasHeld ? Release.DONE : Release.NOT_HELD;
            } catch (ConcordException e) {
                if (!e.isTransient()) {
                    throw e;
                }
                return Release.UNANSWERED;
            }
        }

        private Duration left(Duration hold) {
            return hold.minusNanos(System.nanoTime() - acquiredNanos);
        }
    }
}
