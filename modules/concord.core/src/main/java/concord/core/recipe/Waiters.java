package concord.core.recipe;

import concord.core.Change;
import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Store;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.recipe.Places.Turn;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The threads of this process that wait in one queue. They share a copy of it, and one of them at
/// a time, the reader, brings that up to date. Their requests therefore do not grow with their
/// number.
final class Waiters {

    private static final Map<Subject, Waiters> ALL = new HashMap<>();

    private final Subject subject;
    private final QueueSlots slots;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition hasRead = lock.newCondition();

    /// Those with a slot and those that wait for one. Changed under the monitor of [#ALL].
    private volatile int threads;

    private boolean hasReader;

    /// Only the reader changes it, under the lock.
    private Places places;

    /// Whether the copy has lost an entry, and so may be of a store that has lost its data.
    private volatile boolean isSuspect;

    /// The reader's. It delivers each change of the queue after the copy's revision.
    private @Nullable Watcher watcher;

    /// The reader's: the time until it reads the queue again, whatever its watch says.
    private Deadline recheck = Deadline.of(Deadline.RECHECK);

    private Waiters(Subject subject, Store store) {
        this.subject = subject;
        this.places = new Places(subject.name());
        this.slots = new QueueSlots(store);
    }

    /// Takes a slot.
    ///
    /// @return empty on timeout
    static Optional<Slot> enter(Store store, String prefix, Deadline deadline) {
        Waiters waiters;
        synchronized (ALL) {
            waiters =
                    ALL.computeIfAbsent(
                            Subject.shared(store, prefix), it -> new Waiters(it, store));
            waiters.threads += 1;
        }
        try {
            boolean isFree = waiters.slots.tryTake();
            if (isFree || waiters.slots.take(deadline)) {
                return Optional.of(waiters.new Slot(store, !isFree));
            }
            waiters.leave();
            return Optional.empty();
        } catch (InterruptedException e) {
            waiters.leave();
            throw Deadline.interrupted(e);
        }
    }

    private void leave() {
        synchronized (ALL) {
            threads -= 1;
            if (threads > 0) {
                return;
            }
            ALL.remove(subject);
        }
        forget();
    }

    /// One thread's part. It is taken before that thread joins the queue, and kept until its entry
    /// has acquired or is gone.
    final class Slot implements AutoCloseable {

        private final Store store;

        /// Whether the thread has waited behind others of this process.
        final boolean hasQueued;

        private boolean wasBlocked;
        private boolean isGivenUp;

        private Slot(Store store, boolean hasQueued) {
            this.store = store;
            this.hasQueued = hasQueued;
        }

        /// Waits until an entry acquires or is lost, or the time is over.
        Turn await(QueueEntry entry, Deadline deadline) {
            while (entry.isKept()) {
                try {
                    Turn turn = step(entry, deadline);
                    if (turn == Turn.GRANTED) {
                        slots.granted();
                    } else if (turn == Turn.LOST) {
                        isSuspect = true;
                    }
                    if (turn != Turn.UNKNOWN) {
                        return turn;
                    }
                } catch (ConcordException e) {
                    deadline.pauseOrThrow(store, e);
                    if (deadline.isOver()) {
                        return Turn.BLOCKED;
                    }
                }
            }
            return Turn.LOST;
        }

        /// Returns the verdict, or else reads or waits for the reader and returns `UNKNOWN`.
        @SuppressWarnings("WaitNotInLoop") // the caller loops
        private Turn step(QueueEntry entry, Deadline deadline) {
            boolean isOver = deadline.isOver();
            Turn turn;
            lock.lock();
            try {
                turn = noted(isSuspect ? Turn.UNKNOWN : places.turnOf(entry));
                if (turn == Turn.GRANTED || turn == Turn.LOST) {
                    return turn;
                }
                if (isOver && wasBlocked) {
                    return Turn.BLOCKED;
                }
                if (!isOver && hasReader) {
                    var unused = hasRead.awaitNanos(deadline.slice().toNanos());
                    return Turn.UNKNOWN;
                }
                hasReader |= !isOver;
            } catch (InterruptedException e) {
                throw Deadline.interrupted(e);
            } finally {
                lock.unlock();
            }
            if (isOver) {
                turn = Places.read(deadline.lenient(entry.reads()), subject.name()).turnOf(entry);
                return turn == Turn.UNKNOWN ? Turn.BLOCKED : noted(turn);
            }
            try {
                Store view =
                        wasBlocked
                                ? deadline.strict(entry.reads())
                                : deadline.lenient(entry.reads());
                read(view, entry, turn, deadline);
            } catch (ConcordException.Compacted e) {
                forget();
            } catch (RuntimeException | Error e) {
                forget();
                throw e;
            } finally {
                change(() -> {
                    hasReader = false;
                    hasRead.signalAll();
                });
            }
            return Turn.UNKNOWN;
        }

        private Turn noted(Turn turn) {
            if (turn == Turn.BLOCKED) {
                wasBlocked = true;
                slots.blocked();
            }
            return turn;
        }

        /// Leaves the queue. The slot stays taken until the store has confirmed that, so that slow
        /// revocations cannot pile up places.
        void giveUp(KeptLease lease) {
            isGivenUp = true;
            lease.close(Deadline.LEAVE, this::free);
        }

        @Override
        public void close() {
            if (!isGivenUp) {
                free();
            }
        }

        private void free() {
            slots.release();
            leave();
        }
    }

    private void read(Store view, QueueEntry entry, Turn turn, Deadline deadline) {
        if (isSuspect || (watcher != null && recheck.isOver())) {
            forget();
        } else if (watcher != null) {
            Optional<Changes> next = watcher.poll(deadline.slice());
            next.ifPresent(it -> change(() -> places.apply(it)));
        } else if (turn == Turn.UNKNOWN) {
            Places read = Places.read(view, subject.name());
            change(() -> places = read);
            if (read.revision() < entry.revision()) {
                follow(view); // rather than ask a lagging member again and again
            }
        } else if (threads == 1 && entry.queue().permits() == 1) {
            awaitPredecessor(view, entry, deadline);
        } else {
            follow(view);
        }
    }

    private void follow(Store view) {
        watcher = view.watch(Watch.prefix(subject.name()).from(places.revision() + 1));
        recheck = Deadline.of(Deadline.RECHECK);
    }

    /// A lone waiter watches and rechecks only one key, so that a release does not wake every
    /// process.
    private void awaitPredecessor(Store view, QueueEntry entry, Deadline deadline) {
        Key ahead = places.predecessorOf(entry);
        Watch removal =
                Watch.key(ahead)
                        .only(Change.Type.DELETE, Change.Type.EXPIRE)
                        .from(places.revision() + 1);
        try (Watcher narrow = view.watch(removal)) {
            recheck = Deadline.of(Deadline.RECHECK);
            while (threads == 1 && !deadline.isOver() && entry.isKept()) {
                if (narrow.poll(deadline.slice()).isPresent()
                        || (recheck.isOver() && !isLeased(deadline.strict(entry.reads()), ahead))) {
                    forget();
                    return;
                }
            }
        }
    }

    private boolean isLeased(Store view, Key key) {
        recheck = Deadline.of(Deadline.RECHECK);
        return view.get(key).filter(it -> it.lease().isPresent()).isPresent();
    }

    /// Drops the copy, so that the queue is listed again.
    private void forget() {
        change(() -> {
            places = new Places(subject.name());
            isSuspect = false;
        });
        if (watcher != null) {
            watcher.close();
            watcher = null;
        }
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
        } finally {
            lock.unlock();
        }
    }
}
