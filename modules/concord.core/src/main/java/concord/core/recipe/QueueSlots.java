package concord.core.recipe;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CountDownLatch;

/// Limits the places that a process has in one queue, since each needs renewals while it waits.
/// Further threads wait here, in order and without any request.
///
/// A thread must not time out here while the lock is available. If 100 threads ask for a free read
/// lock with a timeout of zero, all must get it. A thread therefore waits beyond its deadline for
/// as long as the threads with slots keep acquiring.
final class QueueSlots {

    private static final int COUNT = 64;

    /// A thread that waits past its deadline checks this often whether the queue may be free.
    private static final long OVERTIME_NANOS = MILLISECONDS.toNanos(20);

    private final RecipeStore store;

    @GuardedBy("this")
    private final SequencedSet<CountDownLatch> line = new LinkedHashSet<>();

    @GuardedBy("this")
    private int free = COUNT;

    /// Until this time, threads wait beyond their deadlines. The first thread's arrival and each
    /// grant set it one grace period ahead, and a place that is blocked ends it at once.
    private volatile Deadline mayBeFree;

    QueueSlots(RecipeStore store) {
        this.store = store;
        this.mayBeFree = Deadline.ofGrace(store);
    }

    /// Takes a slot if one is free.
    synchronized boolean tryTake() {
        if (free == 0) {
            return false;
        }
        free -= 1;
        return true;
    }

    /// Waits for a slot.
    ///
    /// @return false on timeout
    boolean take(Deadline deadline) throws InterruptedException {
        CountDownLatch ticket = new CountDownLatch(1);
        synchronized (this) {
            if (tryTake()) {
                return true;
            }
            line.add(ticket);
        }
        boolean isTaken = false;
        try {
            while (!isTaken && isWorthWaiting(deadline)) {
                long nanos = Math.max(deadline.leftNanos(), OVERTIME_NANOS);
                isTaken = ticket.await(nanos, NANOSECONDS) && isWorthWaiting(deadline);
            }
            return isTaken;
        } finally {
            if (!isTaken) {
                withdraw(ticket);
            }
        }
    }

    private boolean isWorthWaiting(Deadline deadline) {
        return !deadline.isOver() || !mayBeFree.isOver();
    }

    /// Leaves the line. A slot that was handed to the thread in the meantime goes to the next.
    private void withdraw(CountDownLatch ticket) {
        boolean wasServed;
        synchronized (this) {
            wasServed = !line.remove(ticket);
        }
        if (wasServed) {
            release();
        }
    }

    /// Passes a slot on to the next thread, or frees it.
    void release() {
        CountDownLatch next;
        synchronized (this) {
            if (line.isEmpty()) {
                free += 1;
                return;
            }
            next = line.removeFirst();
        }
        next.countDown();
    }

    /// Notes that a thread with a slot has acquired.
    void granted() {
        mayBeFree = Deadline.ofGrace(store);
    }

    /// Notes that a thread with a slot has to wait, so every later thread will have to wait too.
    void blocked() {
        mayBeFree = Deadline.of(store.background(), Duration.ZERO);
    }
}
