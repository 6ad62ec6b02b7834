package concord.core.recipe;

import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.core.hold.Background;
import concord.core.hold.Holder;
import concord.core.value.StoredValue;
import java.time.Duration;
import java.util.Optional;

/// A fair distributed mutex, from [Store#lock]. Waiters acquire it in the order in which they
/// joined its queue, and a live holder renews it automatically.
///
/// ```java
/// Lock lock = store.lock("nightly-report", Duration.ofSeconds(30));
/// try (Lock.Held held = lock.acquire(Duration.ofMinutes(1)).orElseThrow()) {
///     held.onLost(Thread.currentThread()::interrupt);
///     System.out.println("working with the fencing token " + held.token());
/// }
/// ```
///
/// - **It is not reentrant.** A holder that acquires it again waits for itself until the timeout
///   ends. [#forThreads] returns a reentrant lock.
/// - It is thread-safe. A [Held] belongs to no thread, so any thread may close it.
/// - **A holder can lose the lock while it works:** after a pause or a partition as long as the
///   TTL, or when someone calls [Claim#revoke]. [Held#isHeld] then turns false, but two holders can
///   be working by then.
///
/// ## Fencing
///
/// A write to the store itself takes effect only while the lock is held, if it goes through
/// [Held#fence]:
///
/// ```java
/// Lock lock = store.lock("nightly-report", Duration.ofSeconds(30));
/// try (Lock.Held held = lock.acquire(Duration.ofMinutes(1)).orElseThrow()) {
///     boolean isWritten = store.txn(held.fence().then(Put.of("report", Value.of(42)))).succeeded();
///     System.out.println(isWritten ? "saved" : "the lock is lost");
/// }
/// ```
///
/// To keep a former holder from writing elsewhere, send [Held#token] with each write. The resource
/// must store that number, and refuse a lower one in the same atomic step. In SQL, that is `UPDATE
/// report SET total = ?, token = ? WHERE token <= ?`.
///
/// The resource refuses a former holder only once a newer one has written. So a holder that reads
/// and then writes must store its fencing token before it reads.
///
/// Each holder's fencing token is greater than those of all earlier holders, and gaps are normal.
/// Fencing tokens can go back when the store loses its data, as one in memory does at a restart:
/// see "When tokens can go back" on the page "Locks and other recipes" of the manual.
public final class Lock {

    private final RecipeStore store;
    private final KeptPlace.Queue queue;
    private final Duration ttl;
    private final Value holder;

    /// Creates a handle to the named lock.
    ///
    /// @param name the name; its keys are stored under `locks/NAME/`
    /// @param ttl how long the lock stays held after the holder's process dies
    public Lock(Store store, String name, Duration ttl) {
        this(store, name, ttl, Claim.thisProcess());
    }

    private Lock(Store store, String name, Duration ttl, String holder) {
        LockRefusal.check(store);
        this.store = RecipeRuntime.of(store);
        this.queue = new KeptPlace.Queue(Claim.Kind.LOCK, name, 1);
        this.ttl = ttl;
        this.holder = holder.isEmpty() ? StoredValue.NULL : Value.of(holder);
    }

    /// Returns a handle to the same lock that acquires it under the given identity, which
    /// [#holder()] reports. The default is [Claim#thisProcess].
    public Lock as(String holder) {
        return new Lock(store.view(), name(), ttl, holder);
    }

    /// Returns the identity of the holder, or empty if the lock is free. A holder without an
    /// identity is reported as the empty string.
    ///
    /// It can change right after the call, so do not use it to decide whether you may work.
    public Optional<String> holder() {
        return Holder.of(store.view(), queue.prefix()).map(Holder::name);
    }

    /// Blocks until the caller holds the lock, or the timeout ends. A caller in the queue waits
    /// through outages of the store, and the call can then return a few seconds late.
    ///
    /// @param timeout the longest wait; with zero, it acquires the lock only if that is free
    /// @return the held lock, which the caller must close, or empty on timeout
    /// @throws ConcordException if the store refuses the caller, or does not answer before the
    ///   caller has joined the queue. It is `Unavailable` if the store is closed or the thread is
    ///   interrupted; the interrupt flag stays set.
    public Optional<Held> acquire(Duration timeout) {
        return KeptPlace.acquire(store, queue, holder, ttl, timeout).map(Held::new);
    }

    /// Reports the beginning of an attempt that will call [#awaitTurn].
    LockMonitor.Attempt beginAttempt() {
        return store.runtime().monitor.begin(queue.kind(), queue.name());
    }

    /// Acquires the lock without reporting an attempt.
    Optional<KeptPlace> awaitTurn(Deadline deadline) {
        return KeptPlace.awaitTurn(store, queue, holder, ttl, deadline);
    }

    Background background() {
        return store.background();
    }

    String name() {
        return queue.name();
    }

    /// Returns a reentrant, thread-owned view of this lock, to be shared by the threads of this
    /// process. If the lock was lost, locking it again and the last `unlock` throw
    /// [IllegalStateException], because another holder may have had it in the meantime. That
    /// `unlock` still ends the hold.
    public FencedLock forThreads() {
        return new FencedLock(this);
    }

    /// A held lock, which is kept alive until closed. It is thread-safe.
    public static final class Held implements AutoCloseable {

        private final KeptPlace queued;

        Held(KeptPlace queued) {
            this.queued = queued;
        }

        /// Returns the fencing token, which is greater than that of every previous holder unless
        /// the store has lost its data: see [Lock].
        public long token() {
            return queued.revision();
        }

        /// Starts a transaction that succeeds only while the store still has this hold, as in
        /// `store.txn(held.fence().then(put)).succeeded()`.
        ///
        /// @since 0.8.0
        public Txn fence() {
            return queued.fence();
        }

        /// Returns whether the lock cannot have expired and is not known to be gone. Once false, it
        /// stays false.
        ///
        /// It turns false by the local clock before the TTL lets another process acquire the lock.
        /// If the key is deleted, the lease revoked or the store restored, it turns false only
        /// afterwards, within one TTL and usually at once. Only [#token] protects in between.
        public boolean isHeld() {
            return queued.isKept();
        }

        /// Registers an action, which runs on its own thread once the lock is lost, even if that
        /// has already happened. Releasing does not trigger it.
        public void onLost(Runnable action) {
            queued.onLost(action);
        }

        /// Releases the lock, and waits for the store to confirm that. It never throws: if the
        /// store is unreachable, the release happens when it answers again or the TTL ends.
        @Override
        public void close() {
            queued.close();
        }
    }
}
