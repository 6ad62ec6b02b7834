package concord.raft.commit;

import concord.core.ConcordException;
import concord.core.spi.Origin;
import concord.core.spi.Proposal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Batches proposals, so that many of them share the cost of one Raft round.
///
/// A caller encodes its proposal into the open batch. If nothing is in flight the batch is sent at
/// once, so a single caller never waits. Otherwise the batch grows until it is full or as large as
/// everything in flight; at most [#MAX_IN_FLIGHT] batches are in flight. Callers often write again
/// right after a reply, so the next batch may [Linger] until they have returned. This keeps a group
/// of callers from splitting into parts that each pay a round. Pending data is bounded: beyond the
/// limit, callers block or are rejected.
///
/// A [Connection] carries batches to the current leader. A batch stays in flight until it is
/// applied locally. If the connection fails, all in-flight batches are resent on the next one, in
/// the same order and with the same sequence numbers, and the state machine applies each exactly
/// once.
///
/// Only one thread submits at a time, so that log order equals proposal order.
public final class GroupCommitter {

    /// The capacity of a batch. A larger proposal gets a batch of its own.
    public static final int BATCH_BYTES = 256 << 10;

    static final int MAX_IN_FLIGHT = 4;

    /// Sending a smaller batch early costs Raft more than it saves its callers in latency.
    private static final int WORTH_SENDING_BYTES = 16 << 10;

    /// A connection to the leader.
    @FunctionalInterface
    public interface Connection {
        /// Sends a batch, which may be lost. Does not block.
        void submit(Batch batch);
    }

    /// A connection on which a lone caller can commit its proposal without another thread.
    public interface DirectConnection extends Connection {
        /// Whether the current thread may commit this proposal now. Does not block.
        boolean acceptsDirect(Proposal proposal);

        /// Commits and applies a batch on the current thread, or stops the member.
        void commit(Batch batch);

        /// Queues a task on the thread that commits submitted batches. Does not block.
        ///
        /// @return false if that thread takes no more tasks
        boolean offer(Runnable task);
    }

    private final Executor completer;

    private final AtomicLong applied = new AtomicLong();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition gathered = lock.newCondition();
    private final PendingBudget budget;
    private final Backlog backlog;
    private final InFlightBatches inFlight;
    private final Linger linger = new Linger();

    /// The number of proposals the open batch lingers for.
    private int expected;

    private boolean submitting;

    /// Whether the last batch had several proposals, so that others are likely to follow.
    private boolean concurrent;

    /// The batch that its caller is committing, until it is applied.
    private volatile @Nullable Batch direct;

    /// Changes only under the lock.
    private volatile @Nullable Connection connection;

    /// @param completer completes the callers' futures, off Raft's threads; it may be occupied
    ///   while a batch lingers
    /// @param session higher than any earlier session of this member
    /// @param store throws if the store cannot hold the given number of additional bytes
    public GroupCommitter(
            Executor completer,
            String node,
            long session,
            long maxPendingBytes,
            LongConsumer store) {
        this.completer = completer;
        this.budget = new PendingBudget(lock, maxPendingBytes, store);
        this.inFlight = new InFlightBatches(node, session, MAX_IN_FLIGHT);
        this.backlog = new Backlog(LogEntry.head(node, session), BATCH_BYTES);
    }

    /// Accepts a proposal, waiting at most the given time for capacity.
    public void propose(Proposal proposal, long timeoutNanos) {
        int length = proposal.length();
        lock.lock();
        try {
            budget.await(proposal, timeoutNanos);
            backlog.add(proposal, length);
            if (expected > 0 && backlog.openCount() >= expected) {
                gathered.signalAll();
            } else if (isAlone()
                    && connection instanceof DirectConnection to
                    && to.acceptsDirect(proposal)) {
                commitDirectly(to, proposal);
            }
        } finally {
            lock.unlock();
        }
        pump();
    }

    /// Whether the proposal just added is the only one that waits.
    private boolean isAlone() {
        return !concurrent
                && !submitting
                && backlog.openCount() == 1
                && !backlog.hasSealed()
                && !inFlight.isFull()
                && !inFlight.hasUnsettled();
    }

    /// Releases the lock meanwhile, so that other callers can fill the next batch or time out.
    private void commitDirectly(DirectConnection to, Proposal proposal) {
        backlog.seal();
        Batch batch = Objects.requireNonNull(backlog.poll());
        inFlight.launch(batch);
        submitting = true;
        direct = batch;
        lock.unlock();
        try {
            to.commit(batch);
        } finally {
            lock.lock();
            submitting = false;
        }
        if (direct == null) {
            land(batch);
            proposal.complete();
        } else {
            direct = null; // the member has stopped, or the next connection gets the batch
        }
    }

    /// Submits the batches that are ready, unless another thread is already doing so.
    private void pump() {
        lock.lock();
        if (submitting) {
            lock.unlock();
            return;
        }
        submitting = true;
        try {
            for (Batch next = next(); next != null; next = next()) {
                Connection to = connection;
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
        if (connection == null) {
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
            concurrent = next.proposals().size() > 1;
            if (connection instanceof DirectConnection) {
                gathered.signalAll(); // the thread that lingers may be the one to commit it
            }
        }
        return next;
    }

    /// Whether the open batch is ready: either nothing is in flight and all expected callers have
    /// returned, or it is as large as everything in flight. Many callers thus keep two halves
    /// pipelined instead of waiting together, and batches still grow with the load.
    private boolean isWorthSending() {
        return inFlight.isEmpty()
                ? backlog.openCount() >= expected
                : backlog.openBytes() >= Math.max(inFlight.bytes(), WORTH_SENDING_BYTES);
    }

    /// Switches to a new connection and first resends the batches in flight.
    public void connect(Connection to) {
        lock.lock();
        try {
            connection = to;
            inFlight.restart();
        } finally {
            lock.unlock();
        }
        pump();
    }

    /// Stops sending until the next [#connect].
    public void disconnect() {
        lock.lock();
        try {
            connection = null;
        } finally {
            lock.unlock();
        }
    }

    /// The in-flight batch with this origin, or null if this process has none.
    public @Nullable Batch find(Origin origin) {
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

    /// Completes an applied batch, whose proposals now hold their replies.
    public void applied(Batch batch) {
        if (batch.settle()) {
            applied.incrementAndGet();
            if (batch == direct) {
                direct = null;
                return;
            }
            if (batch.proposals().size() == 1 && isAwaited(batch) && landAlone(batch)) {
                completeSafely(batch.proposals().getFirst());
            } else if (!leaveOnCommittingThread(batch)) {
                completer.execute(() -> leave(batch, Proposal::complete));
            }
        }
    }

    /// Whether all its callers block, so that completing it runs none of the application's code.
    private static boolean isAwaited(Batch batch) {
        for (Proposal proposal : batch.proposals()) {
            if (!proposal.isAwaited()) {
                return false;
            }
        }
        return true;
    }

    /// Has a standalone member's log thread answer the callers and send their next batch, if it
    /// would otherwise sleep. That saves a round two wake-ups. The lock keeps later batches, whose
    /// syncs may hang, from being queued first.
    private boolean leaveOnCommittingThread(Batch batch) {
        if (!(connection instanceof DirectConnection) || !isAwaited(batch)) {
            return false;
        }
        lock.lock();
        try {
            return inFlight.size() == 1
                    && connection instanceof DirectConnection to
                    && to.offer(() -> leave(batch, GroupCommitter::completeSafely));
        } finally {
            lock.unlock();
        }
    }

    /// A result that cannot be built, for lack of heap perhaps, must not stop the applying thread.
    private static void completeSafely(Proposal proposal) {
        try {
            proposal.complete();
        } catch (RuntimeException | Error e) {
            proposal.fail(
                    new ConcordException.Internal(
                            "the write took effect, but its result could not be built", e));
        }
    }

    /// Removes the batch if there is no other, and so nothing to send next.
    private boolean landAlone(Batch batch) {
        lock.lock();
        try {
            boolean isAlone =
                    inFlight.size() == 1 && backlog.openCount() == 0 && !backlog.hasSealed();
            if (isAlone) {
                land(batch);
            }
            return isAlone;
        } finally {
            lock.unlock();
        }
    }

    private void failed(Batch batch, ConcordException failure) {
        if (batch.settle()) {
            completer.execute(() -> leave(batch, proposal -> proposal.fail(failure)));
        }
    }

    /// Fails the callers of an entry that the leader rejected, as any other leader would.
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

    /// Fails the batches up to `last`, which were skipped by installing another member's snapshot.
    public void overtaken(Origin last) {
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

    /// Renumbers the in-flight batches in a new session, after the log turned out to hold a higher
    /// session, so that none of them was admitted. Call only while disconnected. Every rejected
    /// batch triggers a call; only the first has an effect.
    public void beginSession(long higher) {
        lock.lock();
        try {
            inFlight.begin(higher);
        } finally {
            lock.unlock();
        }
    }

    private void land(Batch batch) {
        inFlight.land(batch);
        budget.release(batch.proposals());
    }

    /// Answers the callers of a batch, and sends the next one.
    private void leave(Batch batch, Consumer<Proposal> answer) {
        int queued = queued(); // before the first caller can return
        batch.proposals().forEach(answer);
        lock.lock();
        try {
            land(batch);
            int answered = batch.proposals().size();
            long round = batch.waited(System.nanoTime());
            if (connection instanceof DirectConnection) {
                if (answered > 1) {
                    gather(answered, Linger.standalone(round));
                }
            } else if (answered + queued > 1 && lacks(answered + queued)) {
                long nanos = linger.begin(round);
                if (nanos > 0) {
                    gather(answered + queued, nanos);
                    linger.ended(
                            answered, inFlight.isEmpty() ? backlog.openCount() - queued : answered);
                }
            }
        } finally {
            lock.unlock();
        }
        pump();
    }

    private int queued() {
        lock.lock();
        try {
            return backlog.openCount();
        } finally {
            lock.unlock();
        }
    }

    /// Holds the open batch until it has this many proposals, or the time is up.
    private void gather(int callers, long nanos) {
        long left = nanos;
        expected = callers;
        try {
            while (lacks(callers) && left > 0) {
                left = gathered.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            expected = 0;
        }
    }

    /// Whether nothing is being sent, and the open batch has fewer proposals than this.
    private boolean lacks(int callers) {
        return backlog.openCount() < callers && !backlog.hasSealed() && inFlight.isEmpty();
    }

    /// Withdraws an unsent proposal.
    ///
    /// @return false if it was already sent or settled
    public boolean withdraw(Proposal proposal) {
        lock.lock();
        try {
            boolean wasHere = backlog.remove(proposal);
            if (wasHere) {
                budget.release(List.of(proposal));
            }
            return wasHere;
        } finally {
            lock.unlock();
        }
    }

    /// Fails the proposals that have timed out. Those already sent may still be committed.
    ///
    /// @param noLeader the reason to report while disconnected
    public void expire(long nanoTime, String noLeader) {
        List<Proposal> out = new ArrayList<>();
        List<Proposal> unsent = new ArrayList<>();
        boolean isConnected;
        lock.lock();
        try {
            isConnected = connection != null;
            if (!isConnected || !inFlight.isEmpty()) {
                backlog.seal(); // starts the open batch's timeout while nothing moves
            }
            inFlight.all().forEach(batch -> out.addAll(batch.expired(nanoTime)));
            unsent.addAll(backlog.removeExpired(nanoTime));
            if (!unsent.isEmpty()) {
                budget.release(unsent);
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

    /// Whether no proposal is unsent or in flight.
    public boolean isEmpty() {
        lock.lock();
        try {
            return inFlight.isEmpty() && !backlog.hasSealed() && backlog.openCount() == 0;
        } finally {
            lock.unlock();
        }
    }

    /// Whether an unsettled batch is in flight.
    boolean isWaiting() {
        lock.lock();
        try {
            return inFlight.hasUnsettled();
        } finally {
            lock.unlock();
        }
    }

    /// The number of batches applied so far.
    long progress() {
        return applied.get();
    }

    /// The budget for unsent and in-flight proposals, which also controls admission.
    public PendingBudget budget() {
        return budget;
    }

    /// Rejects new proposals and fails all pending ones.
    public void stop(String why) {
        budget.end(why);
        List<Batch> unsent;
        List<Batch> out;
        lock.lock();
        try {
            connection = null;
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
