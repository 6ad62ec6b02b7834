package concord.core.recipe;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.hold.Place;
import concord.core.hold.QueueCopy.Turn;
import concord.core.hold.QueueMirror;
import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/// The mirror of a queue that its waiting threads share. Every waiter may [#look] at it. One at a
/// time is the *reader*, which takes the mirror's next step for all.
final class SharedQueue {

    /// What the copy has said about one place.
    ///
    /// @param reads the number of reads that had ended by then
    record Look(Turn turn, long reads) {}

    private final QueueMirror mirror;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition readEnded = lock.newCondition();

    @GuardedBy("lock")
    private boolean hasReader;

    @GuardedBy("lock")
    private long reads;

    /// Whether a waiter has lost its key. The store may have lost its data then, and may repeat
    /// revisions that the copy already has.
    @GuardedBy("lock")
    private boolean isSuspect;

    SharedQueue(QueueMirror mirror) {
        this.mirror = mirror;
    }

    Look look(Place place) {
        lock.lock();
        try {
            return new Look(isSuspect ? Turn.UNKNOWN : mirror.turnOf(place), reads);
        } finally {
            lock.unlock();
        }
    }

    /// Makes the copy unusable until it has been read again.
    void suspect() {
        lock.lock();
        try {
            isSuspect = true;
        } finally {
            lock.unlock();
        }
    }

    /// Takes the mirror's next step. If another thread is the reader, waits for the end of its step
    /// instead, for at most the given time. Either way, the caller must look again.
    void read(Look last, Duration limit, Consumer<QueueMirror> step) {
        if (beginRead(last, limit)) {
            try {
                discardIfSuspect();
                step.accept(mirror);
            } finally {
                endRead();
            }
        }
    }

    @SuppressWarnings("WaitNotInLoop") // the caller loops
    private boolean beginRead(Look last, Duration limit) {
        lock.lock();
        try {
            if (reads != last.reads()) {
                return false; // the copy may already hold the caller's answer
            }
            if (hasReader) {
                var _ = readEnded.awaitNanos(limit.toNanos());
                return false;
            }
            hasReader = true;
            return true;
        } catch (InterruptedException e) {
            throw Deadline.interrupted(e);
        } finally {
            lock.unlock();
        }
    }

    private void discardIfSuspect() {
        lock.lock();
        try {
            if (isSuspect) {
                mirror.discard();
                isSuspect = false;
            }
        } finally {
            lock.unlock();
        }
    }

    /// Wakes the other waiters, so that they look again and one of them becomes the next reader.
    private void endRead() {
        lock.lock();
        try {
            hasReader = false;
            reads += 1;
            readEnded.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
