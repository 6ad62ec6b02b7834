package concord.core.recipe;

import concord.core.ConcordException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Adapts a distributed lock to the JDK's interface: reentrant, and owned by the thread that
/// acquired it.
final class ThreadLock implements java.util.concurrent.locks.Lock {

    private static final long LONGEST_NANOS = Long.MAX_VALUE / 2;

    private final Lock lock;

    /// Tracks the owning thread and its hold count.
    private final ReentrantLock threads = new ReentrantLock();

    /// The owner's hold. It refers to this lock, so a registry that refers to locks weakly cannot
    /// forget one that a thread has yet to unlock.
    @SuppressWarnings("ThreadLocalUsage") // one per lock, and removed by the last unlock
    private final ThreadLocal<Hold> hold = new ThreadLocal<>();

    private record Hold(ThreadLock of, Lock.Held held) {}

    ThreadLock(Lock lock) {
        this.lock = lock;
    }

    @Override
    public void lock() {
        boolean wasInterrupted = false;
        while (true) {
            try {
                lockInterruptibly();
                break;
            } catch (InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        boolean locked = false;
        while (!locked) {
            locked = tryLock(LONGEST_NANOS, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public boolean tryLock() {
        try {
            return tryLock(0, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        long end = System.nanoTime() + Math.min(unit.toNanos(time), LONGEST_NANOS);
        if (!threads.tryLock(time, unit)) {
            return false;
        }
        boolean locked = false;
        try {
            boolean again = threads.getHoldCount() > 1;
            if (again && !hold.get().held().isHeld()) {
                throw lost("locked again"); // on false, a caller would keep its outer hold
            }
            locked = again || isAcquired(end);
            return locked;
        } finally {
            if (!locked) {
                threads.unlock();
            }
        }
    }

    private boolean isAcquired(long end) throws InterruptedException {
        try {
            Optional<Lock.Held> held =
                    lock.acquire(Duration.ofNanos(Math.max(0, end - System.nanoTime())));
            held.ifPresent(it -> hold.set(new Hold(this, it)));
            return held.isPresent();
        } catch (ConcordException e) {
            if (Thread.interrupted()) {
                InterruptedException interrupted = new InterruptedException(e.getMessage());
                interrupted.initCause(e);
                throw interrupted;
            }
            throw e;
        }
    }

    @Override
    public void unlock() {
        if (!threads.isHeldByCurrentThread()) {
            throw new IllegalMonitorStateException("this thread does not hold the lock");
        }
        boolean lost = false;
        if (threads.getHoldCount() == 1) {
            Lock.Held last = hold.get().held();
            lost = !last.isHeld();
            hold.remove();
            last.close();
        }
        threads.unlock();
        if (lost) {
            throw lost("unlocked");
        }
    }

    private static IllegalStateException lost(String action) {
        return new IllegalStateException(
                "the lock was lost before it was "
                        + action
                        + ", because no server answered within its TTL or its key was removed:"
                        + " another process may have held it since");
    }

    /// Unsupported, because waiters would have to be signalled across processes.
    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("a distributed lock does not support conditions");
    }
}
