package concord.core.recipe;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import concord.core.Store;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CountDownLatch;

/// Limits the places that a process has in one queue, since each needs renewals while it waits.
/// Further threads wait here, in order and without any request.
///
/// The seats may all be taken by threads that are about to acquire, such as readers. A thread whose
/// time is over goes on waiting behind those, since it would have acquired too.
final class Seats {

    private static final int COUNT = 64;

    /// A thread that waits beyond its time looks this often whether that is still of use.
    private static final long OVERTIME_NANOS = MILLISECONDS.toNanos(20);

    private final Store store;
    private final SequencedSet<CountDownLatch> line = new LinkedHashSet<>();
    private int free = COUNT;

    /// Runs while the queue may be free: from the first thread's arrival and from each grant, until
    /// an entry is blocked or the store has been silent for the grace period.
    private volatile Patience mayBeFree;

    Seats(Store store) {
        this.store = store;
        this.mayBeFree = Patience.ofGrace(store);
    }

    /// Takes a seat if one is free.
    synchronized boolean tryTake() {
        if (free == 0) {
            return false;
        }
        free -= 1;
        return true;
    }

    /// Waits for a seat.
    ///
    /// @return false on timeout
    boolean take(Patience patience) throws InterruptedException {
        CountDownLatch ticket = new CountDownLatch(1);
        synchronized (this) {
            if (tryTake()) {
                return true;
            }
            line.add(ticket);
        }
        boolean isTaken = false;
        try {
            while (!isTaken && isOfUse(patience)) {
                long nanos = Math.max(patience.leftNanos(), OVERTIME_NANOS);
                isTaken = ticket.await(nanos, NANOSECONDS) && isOfUse(patience);
            }
            return isTaken;
        } finally {
            if (!isTaken) {
                withdraw(ticket);
            }
        }
    }

    private boolean isOfUse(Patience patience) {
        return !patience.isOver() || !mayBeFree.isOver();
    }

    private void withdraw(CountDownLatch ticket) {
        boolean wasServed;
        synchronized (this) {
            wasServed = !line.remove(ticket);
        }
        if (wasServed) {
            release();
        }
    }

    /// Passes a seat on to the next thread, or frees it.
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

    /// Notes that a seated thread has acquired.
    void granted() {
        mayBeFree = Patience.ofGrace(store);
    }

    /// Notes that a seated thread has to wait, as every later one will.
    void blocked() {
        mayBeFree = Patience.of(Duration.ZERO);
    }
}
