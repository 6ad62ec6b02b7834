package concord.raft;

import concord.core.ConcordException;
import concord.core.spi.Origin;
import concord.core.spi.Proposal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Gathers proposals into batches, so that Raft's cost is paid once for many.
///
/// A caller encodes its proposal into the open batch. When the line is idle the batch goes out at
/// once: a lone caller waits for nobody. While something is in flight the batch grows; it goes out
/// when it has become as much as all that is in flight, or is full, until [#MAX_IN_FLIGHT] are.
/// Those who have just been answered often come back at once; a batch waits a fraction of a round
/// for as many as there were, so that a crowd does not split into halves that each pay a round.
/// Whatever waits, here or in flight, is bounded: beyond that callers wait for room or are refused.
///
/// The line leads to the leader, wherever that is. A batch that has gone out stays in flight until
/// it is applied here: when the line breaks, all of them go out again on the next one, in the same
/// order and with the same numbers, and the state machine lets each take effect once.
///
/// One thread at a time submits, so that the order of proposals is the order of the log.
final class GroupCommitter {

    /// How much a batch holds. A single larger proposal has a batch of its own.
    static final int BATCH_BYTES = 256 << 10;

    static final int MAX_IN_FLIGHT = 4;

    /// Below this a batch costs Raft more than it saves its callers in waiting.
    private static final int WORTH_SENDING_BYTES = 16 << 10;

    /// A batch waits for those who may come back for this part of the time that theirs took.
    private static final int ROUND_PER_GATHERING = 8;

    private static final long GATHERING_MAX_NANOS = 1_000_000;

    /// A way to the leader.
    @FunctionalInterface
    interface Line {
        /// Sends a batch, which may be lost. Does not block.
        void submit(Batch batch);
    }

    private final Executor completer;

    private final AtomicLong applied = new AtomicLong();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition gathered = lock.newCondition();
    private final PendingRoom room;
    private final Backlog backlog;
    private final InFlightBatches inFlight;

    /// How many proposals the open batch waits for.
    private int expected;

    private boolean submitting;

    private @Nullable Line line;

    /// @param completer runs the callers' futures, off the threads of Raft; it is held while a
    ///   batch waits for those who come back
    /// @param session higher than any that this member has had before
    /// @param store throws when the store may not hold so many bytes more
    GroupCommitter(
            Executor completer,
            String node,
            long session,
            long maxPendingBytes,
            LongConsumer store) {
        this.completer = completer;
        this.room = new PendingRoom(lock, maxPendingBytes, store);
        this.inFlight = new InFlightBatches(node, session, MAX_IN_FLIGHT);
        this.backlog = new Backlog(LogEntry.head(node, session), BATCH_BYTES);
    }

    /// Takes a proposal in, waiting for room at most that long.
    void propose(Proposal proposal, long patienceNanos) {
        int length = proposal.length();
        long size = Batch.size(proposal);
        lock.lock();
        try {
            room.await(proposal, size, patienceNanos);
            backlog.add(proposal, length);
            if (expected > 0 && backlog.openCount() >= expected) {
                gathered.signalAll();
            }
        } finally {
            lock.unlock();
        }
        pump();
    }

    /// Submits what may go. If another thread is at it, that thread will.
    private void pump() {
        lock.lock();
        if (submitting) {
            lock.unlock();
            return;
        }
        submitting = true;
        try {
            for (Batch next = next(); next != null; next = next()) {
                Line to = line;
                if (to == null) {
                    return;
                }
                lock.unlock();
                try {
                    to.submit(next);
                } finally {
                    lock.lock();
                }
            }
        } finally {
            submitting = false;
            lock.unlock();
        }
    }

    private @Nullable Batch next() {
        if (line == null) {
            return null;
        }
        Batch again = inFlight.again();
        if (again != null) {
            return again;
        }
        if (inFlight.isFull()) {
            return null;
        }
        if (!backlog.hasSealed() && isWorthSending()) {
            backlog.seal();
        }
        Batch next = backlog.poll();
        if (next != null) {
            inFlight.launch(next);
        }
        return next;
    }

    /// Whether the open batch need not wait for more: nothing is in flight and all who are waited
    /// for are there, or it has become as much as all that is in flight. So a large crowd keeps two
    /// halves moving instead of waiting as one, and batches still grow with the load.
    private boolean isWorthSending() {
        return inFlight.isEmpty()
                ? backlog.openCount() >= expected
                : backlog.openBytes() >= Math.max(inFlight.bytes(), WORTH_SENDING_BYTES);
    }

    /// Sends on this line from now on, first what is in flight.
    void connect(Line to) {
        lock.lock();
        try {
            line = to;
            inFlight.restart();
        } finally {
            lock.unlock();
        }
        pump();
    }

    /// Sends no more until the next [#connect].
    void disconnect() {
        lock.lock();
        try {
            line = null;
        } finally {
            lock.unlock();
        }
    }

    /// The batch in flight that an entry holds, or null when it is none of this process.
    @Nullable Batch find(Origin origin) {
        if (!origin.isKnown()) {
            return null;
        }
        lock.lock();
        try {
            return inFlight.find(origin);
        } finally {
            lock.unlock();
        }
    }

    /// A batch was applied; its answers are in its proposals.
    void applied(Batch batch) {
        if (batch.settle()) {
            applied.incrementAndGet();
            completer.execute(() -> {
                batch.proposals().forEach(Proposal::complete);
                leave(batch);
            });
        }
    }

    private void failed(Batch batch, ConcordException failure) {
        if (batch.settle()) {
            completer.execute(() -> {
                batch.proposals().forEach(proposal -> proposal.fail(failure));
                leave(batch);
            });
        }
    }

    /// The leader does not take an entry of ours, and no other one will: its callers hear it.
    void refused(Origin origin, String why) {
        @Nullable Batch batch;
        boolean isUnwritten;
        lock.lock();
        try {
            batch = inFlight.find(origin);
            isUnwritten = batch != null && batch.refuse();
        } finally {
            lock.unlock();
        }
        if (batch != null) {
            List<Proposal> proposals = batch.proposals();
            ConcordException failure =
                    isUnwritten
                            ? new ConcordException.ValueTooLarge(why + ". Nothing was written")
                            : new ConcordException.Unavailable(
                                    why
                                            + ", but another leader may have accepted it: read"
                                            + " the key to find out");
            completer.execute(() -> proposals.forEach(proposal -> proposal.fail(failure)));
        }
    }

    /// The state has jumped forward, by a snapshot of another member, to this entry of ours.
    void overtaken(Origin last) {
        List<Batch> taken;
        lock.lock();
        try {
            taken = inFlight.upTo(last);
        } finally {
            lock.unlock();
        }
        var failure =
                new ConcordException.Unavailable(
                        "the write took effect, but its result is unknown because"
                                + " this member caught up from a snapshot: read the key to find"
                                + " out");
        taken.forEach(batch -> failed(batch, failure));
    }

    /// Numbers anew what is in flight, in a session that comes after one that has turned out to be
    /// higher: none of it was admitted. Only while there is no line. Each batch that was not
    /// admitted asks for it; the first one counts.
    void beginSession(long higher) {
        lock.lock();
        try {
            inFlight.begin(higher);
        } finally {
            lock.unlock();
        }
    }

    private void leave(Batch batch) {
        lock.lock();
        try {
            inFlight.land(batch);
            room.release(batch.size());
            if (inFlight.isEmpty() && batch.proposals().size() > 1) {
                long round = batch.waited(System.nanoTime());
                gather(
                        batch.proposals().size(),
                        Math.min(round / ROUND_PER_GATHERING, GATHERING_MAX_NANOS));
            }
        } finally {
            lock.unlock();
        }
        pump();
    }

    /// Lets those who were just answered come back for the same batch, as far as they do at once.
    private void gather(int crowd, long nanos) {
        long left = nanos;
        expected = crowd;
        try {
            while (backlog.openCount() < expected
                    && !backlog.hasSealed()
                    && inFlight.isEmpty()
                    && left > 0) {
                left = gathered.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            expected = 0;
        }
    }

    /// Takes a proposal back that has not gone out.
    ///
    /// @return false when it has, or is settled
    boolean withdraw(Proposal proposal) {
        lock.lock();
        try {
            boolean wasHere = backlog.remove(proposal);
            if (wasHere) {
                room.release(Batch.size(proposal));
            }
            return wasHere;
        } finally {
            lock.unlock();
        }
    }

    /// Fails the proposals whose time is over. Those that have gone out may still be committed.
    ///
    /// @param noLeader what is known when there is no line
    void expire(long nanoTime, String noLeader) {
        List<Proposal> out = new ArrayList<>();
        List<Proposal> unsent = new ArrayList<>();
        boolean isConnected;
        lock.lock();
        try {
            isConnected = line != null;
            if (!isConnected || !inFlight.isEmpty()) {
                backlog.seal(); // so that its time counts too while nothing moves
            }
            inFlight.all().forEach(batch -> out.addAll(batch.over(nanoTime)));
            unsent.addAll(backlog.removeOver(nanoTime));
            if (!unsent.isEmpty()) {
                room.release(unsent.stream().mapToLong(Batch::size).sum());
            }
        } finally {
            lock.unlock();
        }
        if (!out.isEmpty() || !unsent.isEmpty()) {
            completer.execute(() -> {
                out.forEach(it -> it.fail(ConcordException.Timeout.ofWrite(limit(it))));
                unsent.forEach(it ->
                        it.fail(
                                isConnected
                                        ? ConcordException.Timeout.ofUnsentWrite(limit(it))
                                        : ConcordException.Unavailable.ofUnsentWrite(
                                                limit(it), noLeader)));
            });
        }
    }

    private static Duration limit(Proposal proposal) {
        return Duration.ofNanos(proposal.limitNanos());
    }

    /// Whether something is in flight that is not back.
    boolean isWaiting() {
        lock.lock();
        try {
            return inFlight.all().stream().anyMatch(batch -> !batch.isSettled());
        } finally {
            lock.unlock();
        }
    }

    /// How many batches have come back.
    long progress() {
        return applied.get();
    }

    /// What waits here and in flight, and whether more is taken in.
    PendingRoom room() {
        return room;
    }

    /// Refuses all that comes and fails all that is under way.
    void stop(String why) {
        room.end(why);
        List<Batch> unsent;
        List<Batch> out;
        lock.lock();
        try {
            line = null;
            unsent = backlog.drain();
            out = inFlight.all();
        } finally {
            lock.unlock();
        }
        var unknown =
                new ConcordException.Unavailable(
                        why + "; a write in progress may or may not have taken effect");
        var known = new ConcordException.Unavailable(why + "; nothing was written");
        out.forEach(batch -> failed(batch, unknown));
        unsent.forEach(batch -> failed(batch, known));
    }
}
