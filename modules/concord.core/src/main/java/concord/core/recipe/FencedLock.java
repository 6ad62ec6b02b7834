package concord.core.recipe;

import concord.core.ConcordException;
import concord.core.Txn;
import concord.core.log.QueuedLogger;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import org.jspecify.annotations.Nullable;

/// A distributed lock with the JDK's interface: reentrant, and owned by the thread that acquired
/// it. See [Lock#forThreads].
///
/// ```java
/// FencedLock stock = store.lock("stock", Duration.ofSeconds(30)).forThreads();
/// stock.lock();
/// try {
///     System.out.println("working with the fencing token " + stock.token());
/// } finally {
///     stock.unlock();
/// }
/// ```
///
/// - It is thread-safe, and **reentrant only through the same object,** so create it once and share
///   it.
/// - [#lock()] blocks without a limit and ignores interrupts. Even [#tryLock()] waits for an answer
///   of the store.
/// - Each method that locks throws a [ConcordException] if the store is closed, refuses the caller,
///   or does not answer before the caller has joined the queue.
/// - **A holder can lose the lock while it works.** [Lock] shows how the [#token] protects a
///   resource.
///
/// Once a thread has lost the lock, the other threads of this process can acquire it, even if that
/// thread is stuck. The old holder keeps only its old [#token] and its hold count. Locking again
/// and its last `unlock` throw [IllegalStateException], and never affect the next holder.
///
/// If a thread ends without unlocking, the lock stays held, as the JDK's locks do, and a warning is
/// logged. It ends with the process, or when it is broken with [Claim#revoke].
///
/// @since 0.2.0
public final class FencedLock implements java.util.concurrent.locks.Lock {

    private static final System.Logger LOG = QueuedLogger.named("concord");

    private final Lock lock;

    /// Lets one thread at a time hold the lock or wait for it in the store, so that the other
    /// threads send no requests. It has no owner, because a loss must open it from another thread.
    private final Semaphore gate = new Semaphore(1);

    /// The calling thread's hold, until its last `unlock`. Several threads can have one, but all
    /// except the newest are lost.
    @SuppressWarnings("ThreadLocalUsage") // one per lock, and removed by the last unlock
    private final ThreadLocal<@Nullable Hold> holds = new ThreadLocal<>();

    /// One acquisition by one thread. As an inner class it refers to this lock, so a registry with
    /// weak references cannot forget a lock that a thread has yet to unlock.
    private final class Hold {

        private final KeptPlace entry;
        private final Thread owner = Thread.currentThread();
        private final AtomicBoolean hasOpenedGate = new AtomicBoolean();
        private final AtomicBoolean hasWarned = new AtomicBoolean();

        /// The number of `unlock` calls that the owner has yet to make. Only the owner uses it.
        private long count = 1;

        Hold(KeptPlace entry) {
            this.entry = entry;
        }

        /// Both the loss and the last `unlock` call this. Only the first call may open the gate,
        /// because the gate belongs to the next thread from then on.
        void openGate() {
            if (!hasOpenedGate.getAndSet(true)) {
                gate.release();
            }
        }

        void warnIfOwnerHasEnded() {
            if (!owner.isAlive() && entry.isKept() && !hasWarned.getAndSet(true)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "The thread "
                                + owner
                                + " has ended without unlocking '"
                                + lock.name()
                                + "'. The lock stays held until this process ends. Unlock it in a"
                                + " finally block, or break it with `concord locks revoke`.");
            }
        }
    }

    FencedLock(Lock lock) {
        this.lock = lock;
    }

    /// Returns the fencing token of this thread's hold, which is greater than that of every
    /// previous holder unless the store has lost its data: see [Lock].
    ///
    /// @throws IllegalMonitorStateException if this thread has not locked it
    public long token() {
        return requireHold().entry.revision();
    }

    /// Starts a transaction that succeeds only while this thread's hold lasts, as [Lock.Held#fence]
    /// does.
    ///
    /// @throws IllegalMonitorStateException if this thread has not locked it
    /// @since 0.8.0
    public Txn fence() {
        return requireHold().entry.fence();
    }

    /// Returns whether this thread has locked it and has not lost it, with the guarantees of
    /// [Lock.Held#isHeld].
    public boolean isHeld() {
        Hold hold = holds.get();
        return hold != null && hold.entry.isKept();
    }

    private Hold requireHold() {
        Hold hold = holds.get();
        if (hold == null) {
            throw new IllegalMonitorStateException("this thread does not hold the lock");
        }
        return hold;
    }

    @Override
    public void lock() {
        boolean locked = false;
        while (!locked) {
            locked = tryUninterruptibly(Long.MAX_VALUE);
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        boolean locked = false;
        while (!locked) {
            locked = tryLock(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public boolean tryLock() {
        return tryUninterruptibly(0);
    }

    /// Repeats an attempt that is interrupted, and sets the interrupt flag again at the end.
    private boolean tryUninterruptibly(long nanos) {
        boolean wasInterrupted = false;
        try {
            while (true) {
                try {
                    return tryLock(nanos, TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    wasInterrupted = true;
                }
            }
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Hold hold = holds.get();
        if (hold == null) {
            return acquire(Deadline.of(lock.background(), Duration.ofNanos(unit.toNanos(time))));
        }
        if (!hold.entry.isKept()) {
            throw lost("locked again"); // on false, a caller would go on under its outer hold
        }
        hold.count += 1;
        return true;
    }

    /// Makes one attempt, whose time includes the wait at the gate.
    private boolean acquire(Deadline deadline) throws InterruptedException {
        LockMonitor.Attempt attempt = lock.beginAttempt();
        Optional<KeptPlace> acquired;
        try {
            acquired = awaitTurn(deadline);
        } catch (Throwable e) {
            attempt.endWith(e);
            throw e;
        }
        attempt.endWith(acquired);
        if (acquired.isPresent()) {
            beginHold(acquired.get());
        }
        return acquired.isPresent();
    }

    /// Passes the gate, and then waits in the store's queue. The gate stays closed behind a thread
    /// that acquires.
    private Optional<KeptPlace> awaitTurn(Deadline deadline) throws InterruptedException {
        if (!gate.tryAcquire(deadline.leftNanos(), TimeUnit.NANOSECONDS)) {
            return Optional.empty();
        }
        Optional<KeptPlace> acquired = Optional.empty();
        try {
            acquired = lock.awaitTurn(deadline);
            return acquired;
        } catch (ConcordException e) {
            if (Thread.interrupted()) {
                InterruptedException interrupted = new InterruptedException(e.getMessage());
                interrupted.initCause(e);
                throw interrupted;
            }
            throw e;
        } finally {
            if (acquired.isEmpty()) {
                gate.release();
            }
        }
    }

    private void beginHold(KeptPlace entry) {
        Hold hold = new Hold(entry);
        holds.set(hold);
        entry.lease().onLostInline(hold::openGate);
        entry.lease().afterEachRenewal(hold::warnIfOwnerHasEnded);
    }

    /// Ends one hold of this thread, and releases the lock with the last one.
    ///
    /// @throws IllegalMonitorStateException if this thread has not locked it
    /// @throws IllegalStateException from the last call, if the lock was lost; the hold still ends
    @Override
    public void unlock() {
        Hold hold = requireHold();
        hold.count -= 1;
        if (hold.count > 0) {
            return;
        }
        holds.remove();
        boolean isLost;
        try (KeptPlace entry = hold.entry) {
            isLost = !entry.isKept();
        } finally {
            hold.openGate(); // after the release, so that the next thread finds the lock free
        }
        if (isLost) {
            throw lost("unlocked");
        }
    }

    private static IllegalStateException lost(String action) {
        return new IllegalStateException(
                "the lock was lost before it was "
                        + action
                        + ", because no server answered within its TTL or its key was removed:"
                        + " another holder may have had it since");
    }

    /// Unsupported, because waiters would have to be signalled across processes.
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("a distributed lock does not support conditions");
    }
}
