package concord.core.hold;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Delete;
import concord.core.Key;
import concord.core.Put;
import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.core.facade.StoreFacade;
import concord.core.hold.WaitingRoom.Grant;
import concord.core.request.HoldRequest;
import concord.core.request.KeyRequest;
import java.time.Duration;
import java.util.Optional;

/// One call in the [WaitingRoom]. Only the call's thread uses it.
///
/// Its key has a TTL and no lease, so that one conditional write renews or releases it. Other
/// attempts of the same call may run at other members, and share that key (ADR 51).
final class Waiter implements AutoCloseable {

    /// It checks this often whether its caller is still there.
    private static final long SLICE_NANOS = Duration.ofMillis(500).toNanos();

    private final WaitingRoom room;
    private final Store store;

    /// The member has applied each of its own writes, so reads need no barrier; see [QueueCopy].
    private final Store reads;

    private final String queue;
    private final Caller caller;
    private final Runnable checkCaller;
    private final Key key;
    private final QueueMirror mirror;
    private final long beganNanos;

    /// The time at which the last write of the key began.
    private Duration renewed = Duration.ZERO;

    /// The revision of that write.
    private long written;

    private boolean isSeated;

    Waiter(WaitingRoom room, Store store, String queue, Caller caller, Runnable checkCaller) {
        this.room = room;
        this.store = store;
        this.reads = store.reading(Consistency.EVENTUAL);
        this.queue = queue;
        this.caller = caller;
        this.checkCaller = checkCaller;
        this.key = Layout.keyOfCaller(queue, caller.id(), caller.ttl());
        this.mirror = new QueueMirror(queue, room.unleasedKeys, room.nanoTime);
        this.beganNanos = room.nanoTime.getAsLong();
    }

    Grant acquire(Duration wait) {
        joinOrRenew();
        while (true) {
            QueueCopy copy = mirror.restart(reads);
            Optional<Place> own = copy.placeOf(key);
            boolean isOver = elapsed().compareTo(wait) >= 0;
            if (own.isEmpty()) {
                if (isOver) {
                    throw busy(wait);
                }
                joinOrRenew();
            } else if (copy.turnOf(own.get()) == QueueCopy.Turn.GRANTED) {
                return new Grant(
                        new Hold(key, caller.ttl(), own.get().revision()),
                        Validity.of(renewed.plus(caller.ttl())));
            } else if (!isOver && takeSeat()) {
                awaitPredecessor(own.get(), wait);
            } else if (leave(copy, own.get())) {
                throw isOver ? busy(wait) : full();
            }
        }
    }

    private Duration elapsed() {
        return Duration.ofNanos(room.nanoTime.getAsLong() - beganNanos);
    }

    /// A key that exists keeps its create revision, and so its place.
    private void joinOrRenew() {
        Duration asked = elapsed();
        Put put = Put.of(key, Value.of(caller.name())).ttl(caller.ttl());
        var request = new HoldRequest.Acquire(new KeyRequest.Write<>(put));
        written = ((StoreFacade) store).ask(request).revision();
        renewed = asked;
    }

    private boolean takeSeat() {
        isSeated = isSeated || room.seats.tryAcquire();
        return isSeated;
    }

    /// Returns when the predecessor is gone, the wait is over, or the key has been renewed.
    private void awaitPredecessor(Place own, Duration wait) {
        Duration due = renewed.plus(caller.ttl().dividedBy(3));
        Duration end = due.compareTo(wait) < 0 ? due : wait;
        while (elapsed().compareTo(end) < 0) {
            long nanos = Math.clamp(end.minus(elapsed()).toNanos(), 0, SLICE_NANOS);
            mirror.advance(reads, own, /* isAlone= */ true, Duration.ofNanos(nanos));
            if (mirror.turnOf(own) != QueueCopy.Turn.BLOCKED) {
                return;
            }
            if (elapsed().compareTo(wait) < 0) {
                leaveUnlessAwaited(own);
            }
        }
        if (end.equals(due)) {
            joinOrRenew();
        }
    }

    private void leaveUnlessAwaited(Place own) {
        try {
            checkCaller.run();
        } catch (RuntimeException e) {
            // The predecessor may be leaving too. A later write is that of another attempt.
            while (reads.get(key).filter(it -> it.modRevision() == written).isPresent()) {
                QueueCopy copy = mirror.list(reads);
                if (copy.turnOf(own) != QueueCopy.Turn.BLOCKED || leave(copy, own)) {
                    break;
                }
            }
            throw e;
        }
    }

    /// Gives the place up, but only while its predecessor is there. Without one, another attempt
    /// may have told the caller that it holds.
    private boolean leave(QueueCopy copy, Place own) {
        Key ahead = copy.predecessorOf(own);
        long arrival = copy.placeOf(ahead).orElseThrow().revision();
        Txn blocked = Fence.of(key, own.revision()).and(ahead, Fence.createdAt(arrival));
        return store.txn(blocked.then(Delete.of(key))).succeeded();
    }

    private ConcordException busy(Duration wait) {
        return new ConcordException.ConditionFailed(
                "another caller holds '%s' after a wait of %d ms; try again, or wait longer"
                        .formatted(queue.substring(0, queue.length() - 1), wait.toMillis()));
    }

    private ConcordException full() {
        return new ConcordException.Overloaded(
                room.size
                        + " calls are waiting for locks at this member, the most that it allows;"
                        + " use another member, or try again later");
    }

    @Override
    public void close() {
        mirror.close();
        if (isSeated) {
            room.seats.release();
        }
    }
}
