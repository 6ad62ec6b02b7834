package concord.core.recipe;

import concord.core.ConcordException;
import concord.core.Store;
import concord.core.hold.QueueCopy.Turn;
import concord.core.hold.QueueMirror;
import concord.core.hold.UnleasedKeys;
import concord.core.recipe.SharedQueue.Look;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The threads of this process that wait in one queue. They share one copy of the queue, so their
/// requests do not grow with their number.
///
/// Each thread repeats three things: it looks at the copy in [SharedQueue], lets [WaiterStep]
/// decide, and takes that step. One thread at a time updates the copy.
final class Waiters {

    private final QueueSlots slots;
    private final SharedQueue copy;
    private final QueueMirror mirror;
    private final BooleanSupplier leaveRuntime;

    /// The number of threads that have a slot or wait for one.
    private volatile int threads;

    /// @param leaveRuntime takes one thread off the count, and tells whether it was the last
    Waiters(
            RecipeStore store,
            String prefix,
            UnleasedKeys unleasedKeys,
            BooleanSupplier leaveRuntime) {
        this.slots = new QueueSlots(store);
        this.mirror = new QueueMirror(prefix, unleasedKeys, store.background()::nanoTime);
        this.copy = new SharedQueue(mirror);
        this.leaveRuntime = leaveRuntime;
    }

    /// Waits for one of the slots that this process has in a queue.
    ///
    /// @return empty on timeout
    static Optional<Slot> takeSlot(RecipeStore store, String prefix, Deadline deadline) {
        Waiters waiters = store.runtime().joinWaiters(store, prefix);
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

    /// Changes the number of threads, and returns the new number.
    @SuppressWarnings("NonAtomicVolatileUpdate") // only the runtime calls it, under its monitor
    int addThreads(int difference) {
        threads += difference;
        return threads;
    }

    /// The last thread to leave closes the watch.
    private void leave() {
        if (leaveRuntime.getAsBoolean()) {
            mirror.close();
        }
    }

    /// One thread's right to have a place in the queue. The thread takes its slot before it joins
    /// the queue, and keeps the slot until its place has acquired or is gone. A holder therefore
    /// has no slot.
    final class Slot implements AutoCloseable {

        private final RecipeStore store;

        /// Whether the thread has waited for its slot, behind other threads of this process.
        final boolean hasQueued;

        private boolean wasBlocked;
        private boolean isGivenUp;

        private Slot(RecipeStore store, boolean hasQueued) {
            this.store = store;
            this.hasQueued = hasQueued;
        }

        /// Waits until the place may acquire, the place is lost, or the time is over.
        ///
        /// @return `GRANTED`, `LOST` or `BLOCKED`, respectively
        Turn await(KeptPlace own, Deadline deadline) {
            if (own.isGrantedOnArrival()) {
                announce(Turn.GRANTED);
                return Turn.GRANTED;
            }
            while (own.isKept()) {
                try {
                    Turn turn = step(own, deadline);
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

        /// Takes one step, and returns `UNKNOWN` if the wait goes on.
        private Turn step(KeptPlace own, Deadline deadline) {
            boolean isOver = deadline.isOver();
            Look look = copy.look(own.place());
            WaiterStep step = WaiterStep.of(look.turn(), isOver, wasBlocked);
            announce(look.turn());
            return switch (step) {
                case ACQUIRE -> Turn.GRANTED;
                case REJOIN -> Turn.LOST;
                case GIVE_UP -> Turn.BLOCKED;
                case LIST_ONCE -> {
                    Turn listed = mirror.list(deadline.lenient(own.reads())).turnOf(own.place());
                    announce(listed);
                    yield listed == Turn.UNKNOWN ? Turn.BLOCKED : listed;
                }
                case AWAIT_UPDATE -> {
                    awaitUpdate(own, look, deadline);
                    yield Turn.UNKNOWN;
                }
            };
        }

        /// Tells the other threads what this thread has learned about the queue.
        private void announce(Turn turn) {
            switch (turn) {
                case GRANTED -> slots.granted();
                case BLOCKED -> {
                    wasBlocked = true;
                    slots.blocked();
                }
                case LOST -> copy.suspect();
                case UNKNOWN -> {}
            }
        }

        private void awaitUpdate(KeptPlace own, Look look, Deadline deadline) {
            // Until the place is known to be blocked, the lock may be free, so its requests get
            // the grace period even if the deadline is nearer.
            Store view = wasBlocked ? deadline.strict(own.reads()) : deadline.lenient(own.reads());
            Duration slice = deadline.slice();
            copy.read(look, slice, it -> it.advance(view, own.place(), threads == 1, slice));
        }

        /// Leaves the queue. The slot stays taken until the store has confirmed the revocation, so
        /// that slow revocations cannot pile up places.
        void giveUp(KeptLease lease) {
            isGivenUp = true;
            lease.close(Deadline.LEAVE, this::release);
        }

        @Override
        public void close() {
            if (!isGivenUp) {
                release();
            }
        }

        private void release() {
            slots.release();
            leave();
        }
    }
}
