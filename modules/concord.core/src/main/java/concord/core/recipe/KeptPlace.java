package concord.core.recipe;

import concord.core.ConcordException;
import concord.core.Page;
import concord.core.Put;
import concord.core.Txn;
import concord.core.Value;
import concord.core.hold.Fence;
import concord.core.hold.Place;
import concord.core.hold.QueueCopy;
import concord.core.request.QueueServer.Joined;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongFunction;

/// A [Place] of this process in a queue, with a lease of its own. [Waiters] finds out when it is
/// its turn.
final class KeptPlace implements AutoCloseable {

    /// A queue, as one kind of caller sees it.
    ///
    /// @param name the name of the lock, election or semaphore
    /// @param permits a place acquires once it waits for fewer than this many keys
    record Queue(Claim.Kind kind, String name, int permits) {

        String prefix() {
            return kind.layout().queue(name);
        }
    }

    /// See [RecipeStore.Arrival#reads].
    private final RecipeStore reads;

    private final Queue queue;
    private final Place place;
    private final KeptLease lease;

    /// The queue as the answer to the join has shown it, if that has.
    private final Optional<Page> onArrival;

    private KeptPlace(Queue queue, RecipeStore.Arrival arrival) {
        Joined joined = arrival.joined();
        this.reads = arrival.reads();
        this.queue = queue;
        this.place =
                new Place(queue.kind.layout(), arrival.key(), joined.revision(), queue.permits);
        this.lease = arrival.lease();
        this.onArrival = joined.queue();
    }

    /// Like [#awaitTurn], and reports the attempt and the hold to the store's [LockMonitor].
    static Optional<KeptPlace> acquire(
            RecipeStore store, Queue queue, Value value, Duration ttl, Duration timeout) {
        LockMonitor.Attempt attempt = store.runtime().monitor.begin(queue.kind, queue.name);
        Optional<KeptPlace> acquired;
        try {
            acquired =
                    awaitTurn(store, queue, value, ttl, Deadline.of(store.background(), timeout));
        } catch (Throwable e) {
            attempt.endWith(e);
            throw e;
        }
        attempt.endWith(acquired);
        return acquired;
    }

    /// Joins a queue and waits until the place acquires. Leaves the queue on timeout or failure.
    ///
    /// A failure of the store is thrown only before the caller has had a place. From then on, the
    /// caller waits through outages, and joins again if it loses its place. The deadline also
    /// limits each request; see [Deadline#lenient].
    ///
    /// @param value the value of the place's key, which names the holder
    /// @param ttl how long the place survives its last keep-alive
    /// @return the place, or empty on timeout
    static Optional<KeptPlace> awaitTurn(
            RecipeStore store, Queue queue, Value value, Duration ttl, Deadline deadline) {
        try {
            return joinAndWait(store, queue, value, ttl, deadline);
        } catch (ConcordException e) {
            String verb = queue.kind == Claim.Kind.ELECTION ? "won" : "acquired";
            throw Deadline.failed(
                    "the %s '%s' was not %s".formatted(queue.kind, queue.name, verb), e);
        }
    }

    private static Optional<KeptPlace> joinAndWait(
            RecipeStore store, Queue queue, Value value, Duration ttl, Deadline deadline) {
        String prefix = queue.prefix();
        LongFunction<Put> put =
                id -> Put.of(queue.kind.layout().key(queue.name, id), value).lease(id);
        boolean hasWaited = false;
        do {
            Optional<Waiters.Slot> taken = Waiters.takeSlot(store, prefix, deadline);
            if (taken.isEmpty()) {
                break;
            }
            try (Waiters.Slot slot = taken.get()) {
                hasWaited |= slot.hasQueued;
                var queued = new KeptPlace(queue, store.join(ttl, put, deadline, slot::giveUp));
                hasWaited = true;
                if (queued.holdOrLeave(store, slot, deadline)) {
                    return Optional.of(queued);
                }
            } catch (ConcordException.NotFound e) {
                // this process was paused for longer than the TTL
            } catch (ConcordException e) {
                if (!hasWaited) {
                    throw e;
                }
                deadline.pauseOrThrow(store, e);
            }
            deadline.pause();
        } while (!deadline.isOver());
        return Optional.empty();
    }

    /// Waits for this place's turn, and leaves the queue if the turn does not come.
    ///
    /// @return whether the place has acquired
    private boolean holdOrLeave(RecipeStore store, Waiters.Slot slot, Deadline deadline) {
        boolean held = false;
        try {
            if (slot.await(this, deadline) == QueueCopy.Turn.GRANTED && isKept()) {
                KeyWatch.start(store, place.key(), place.revision(), lease);
                held = true;
            }
            return held;
        } finally {
            if (!held) {
                slot.giveUp(lease);
            }
        }
    }

    Place place() {
        return place;
    }

    /// Starts a transaction that succeeds only while the place is in its queue.
    Txn fence() {
        return Fence.of(place.key(), place.revision());
    }

    /// Returns the create revision, which is greater than that of every predecessor.
    long revision() {
        return place.revision();
    }

    /// Whether the answer to the join has already shown that it is this place's turn.
    boolean isGrantedOnArrival() {
        return onArrival.isPresent()
                && QueueCopy.of(queue.prefix(), onArrival.get()).turnOf(place)
                        == QueueCopy.Turn.GRANTED;
    }

    /// Returns whether the place cannot have expired and is not known to be gone.
    boolean isKept() {
        return lease.isHeld();
    }

    /// Registers an action to run when the place is lost.
    void onLost(Runnable action) {
        lease.onLost(action);
    }

    KeptLease lease() {
        return lease;
    }

    RecipeStore reads() {
        return reads;
    }

    /// Leaves the queue. Never throws.
    @Override
    public void close() {
        lease.close();
    }
}
