package concord.core.recipe;

import java.util.Locale;

/// Receives what happens to the locks, leaderships, partitions and semaphore permits that this
/// process takes through one store. Add it to the store's [LockMonitor].
///
/// The methods run on the threads that take, release and renew locks. They must return quickly, and
/// must not block or call the store. An exception is logged and does not affect the lock.
///
/// @since 0.6.0
public interface LockObserver {

    /// The locks that are counted together. A store has a bounded number of groups, so both fields
    /// can be the labels of a metric.
    ///
    /// @param kind the recipe
    /// @param name the lock's name up to its first `/` or `:`, such as `order` for `order/4711`,
    ///   and the whole name for a job of ShedLock. It is [#OTHER] if that part of a lock's name has
    ///   two or more digits or an `@`, as an id does; if it is empty or longer than 100 characters;
    ///   or if the recipe already has 100 other names.
    record Group(Claim.Kind kind, String name) {

        /// The name of the group for all locks that get no group of their own.
        public static final String OTHER = "other";
    }

    /// How an attempt to acquire has ended.
    enum Outcome {
        /// The caller holds the lock.
        ACQUIRED,
        /// The time to wait ran out first, or ShedLock skips its job.
        BUSY,
        /// The waiting thread was interrupted.
        INTERRUPTED,
        /// The store was unreachable or refused a request.
        FAILED;

        /// Returns the name in lower case.
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /// Signals that a thread begins an attempt. Exactly one [#attemptEnded] follows. Reentering a
    /// [FencedLock] is not an attempt.
    void attemptBegan(Group group);

    /// Signals the end of an attempt. If it has acquired, at most one [#holdEnded] follows.
    ///
    /// @param waitedNanos the time since the attempt began
    void attemptEnded(Group group, Outcome outcome, long waitedNanos);

    /// Signals that a holder has released its lock, or has learned that it is lost.
    ///
    /// @param heldNanos the time since it acquired the lock
    void holdEnded(Group group, boolean isLost, long heldNanos);
}
