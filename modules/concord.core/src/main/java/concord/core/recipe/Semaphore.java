package concord.core.recipe;

import concord.core.ConcordException;
import concord.core.Store;
import concord.core.Value;
import java.time.Duration;
import java.util.Optional;

/// A fair distributed counting semaphore. Waiters acquire permits in arrival order.
///
/// ```java
/// Semaphore exports = new Semaphore(store, "exports", 2, Duration.ofSeconds(30));
/// try (Semaphore.Permit permit = exports.acquire(Duration.ofMinutes(1)).orElseThrow()) {
///     System.out.println("exporting");
/// }
/// ```
///
/// It is thread-safe, and not reentrant: each call takes another permit. A holder can lose its
/// permit as it can a [Lock]. **A permit has no fencing token,** so more callers than permits can
/// then be working.
public final class Semaphore {

    private final RecipeStore store;
    private final KeptPlace.Queue queue;
    private final Duration ttl;

    /// Creates a handle to the named semaphore.
    ///
    /// @param name the name; its keys are stored under `semaphores/NAME/`
    /// @param permits the maximum number of concurrent holders; while processes pass different
    ///   numbers, the largest is the limit
    /// @param ttl how long a permit stays held after the holder's process dies
    /// @throws ConcordException.InvalidRequest if `permits` is less than 1
    public Semaphore(Store store, String name, int permits, Duration ttl) {
        if (permits < 1) {
            throw new ConcordException.InvalidRequest(
                    "permits is " + permits + "; it must be at least 1");
        }
        LockRefusal.check(store);
        this.store = RecipeRuntime.of(store);
        this.queue = new KeptPlace.Queue(Claim.Kind.SEMAPHORE, name, permits);
        this.ttl = ttl;
    }

    /// Waits up to the given timeout to acquire a permit.
    ///
    /// @return the permit, or empty on timeout
    /// @throws ConcordException as [Lock#acquire] does
    public Optional<Permit> acquire(Duration timeout) {
        return KeptPlace.acquire(store, queue, Value.of(Claim.thisProcess()), ttl, timeout)
                .map(Permit::new);
    }

    /// A held permit, which is kept alive until closed.
    public static final class Permit implements AutoCloseable {

        private final KeptPlace queued;

        private Permit(KeptPlace queued) {
            this.queued = queued;
        }

        /// Returns whether the permit is held, with the guarantees of [Lock.Held#isHeld].
        public boolean isHeld() {
            return queued.isKept();
        }

        /// Registers an action, which runs on its own thread once the permit is lost, even if that
        /// has already happened. Releasing does not trigger it.
        public void onLost(Runnable action) {
            queued.onLost(action);
        }

        /// Releases the permit.
        @Override
        public void close() {
            queued.close();
        }
    }
}
