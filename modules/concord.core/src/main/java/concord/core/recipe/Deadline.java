package concord.core.recipe;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import concord.core.ConcordException;
import concord.core.Store;
import concord.core.hold.Background;
import java.time.Duration;

/// The time at which a waiter gives up.
///
/// @param atNanos by the monotonic time of those clocks
record Deadline(Background clocks, long atNanos) {

    private static final long LONGEST_NANOS = Long.MAX_VALUE / 2;

    /// A waiter checks this often whether it still has its place.
    private static final long SLICE_NANOS = MILLISECONDS.toNanos(500);

    private static final long RETRY_NANOS = MILLISECONDS.toNanos(200);

    /// The grace period: the shortest timeout of a request that may take a free lock. Without it, a
    /// caller with a timeout of zero could never acquire.
    private static final long GRACE_NANOS = MILLISECONDS.toNanos(1500);

    /// How long a waiter tries to revoke its lease. After that, a background task takes over.
    static final Duration LEAVE = Duration.ofSeconds(1);

    static Deadline of(Background clocks, Duration timeout) {
        long nanos = Math.clamp(NANOSECONDS.convert(timeout), 0, LONGEST_NANOS);
        return new Deadline(clocks, clocks.nanoTime() + nanos);
    }

    long leftNanos() {
        return Math.max(0, atNanos - clocks.nanoTime());
    }

    boolean isOver() {
        return leftNanos() == 0;
    }

    /// Returns the length of the next uninterrupted wait.
    Duration slice() {
        return Duration.ofNanos(Math.min(leftNanos(), SLICE_NANOS));
    }

    /// Returns a view of a store whose requests end when this deadline passes.
    Store strict(RecipeStore store) {
        return store.limited(leftNanos());
    }

    /// Like [#strict], but gives each request at least the grace period.
    Store lenient(RecipeStore store) {
        return store.limited(Math.max(leftNanos(), graceNanos(store)));
    }

    /// Returns a deadline that is one grace period away.
    static Deadline ofGrace(RecipeStore store) {
        return of(store.background(), Duration.ofNanos(graceNanos(store)));
    }

    /// A client that has yet to connect gets its whole timeout, since connecting can take seconds.
    private static long graceNanos(RecipeStore store) {
        return store.isConnecting() ? NANOSECONDS.convert(store.timeout()) : GRACE_NANOS;
    }

    /// Pauses after a transient failure, and throws any other failure.
    ///
    /// A test double cannot tell whether it is closed, so a waiter might retry it forever. Its
    /// transient failures are therefore thrown too, unless the deadline has passed and the caller
    /// gives up anyway.
    void pauseOrThrow(RecipeStore store, ConcordException failure) {
        if (!store.isRetryable(failure)
                || Thread.currentThread().isInterrupted()
                || !(store.tellsItsEnd() || isOver())) {
            throw failure;
        }
        pause();
    }

    /// Waits a little before another attempt.
    void pause() {
        try {
            clocks.sleep(Math.min(leftNanos(), RETRY_NANOS));
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    /// Words a transient failure for the caller of a recipe, who knows of no key and no write.
    ///
    /// @param what what has not happened, such as "the lock 'a' was not acquired"
    static ConcordException failed(String what, ConcordException failure) {
        if (!failure.isTransient()) {
            return failure;
        }
        var worded = ConcordException.reported(failure.code(), what + ": " + failure.reason(), 0);
        worded.initCause(failure.getCause());
        return worded;
    }

    /// Reports an interrupt as the store does.
    static ConcordException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new ConcordException.Unavailable("interrupted while waiting", cause);
    }
}
