package concord.raft.commit;

import concord.core.spi.Origin;
import concord.core.spi.Proposal;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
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
/// Only one thread submits at a time, so that log order equals proposal order. [Completion] answers
/// the callers.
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

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition gathered = lock.newCondition();
    private final PendingBudget budget;
    private final Backlog backlog;
    private final InFlightBatches inFlight;
    private final Completion completion;
    private final Linger linger = new Linger();

    /// The number of proposals the open batch lingers for.
    private int expected;

    /// The one thread that is handing a batch to the connection.
    private @Nullable Thread submitter;

    /// Whether the last batch had several proposals, so that others are likely to follow.
    private boolean concurrent;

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
        this.budget = new PendingBudget(lock, maxPendingBytes, store);
        this.inFlight = new InFlightBatches(node, session, MAX_IN_FLIGHT);
        this.backlog = new Backlog(LogEntry.head(node, session), BATCH_BYTES);
        this.completion = new Completion(this, completer, lock, backlog, inFlight);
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
                backlog.seal();
                send(Objects.requireNonNull(next()), to::commit);
            }
            sendReady();
        } finally {
            lock.unlock();
        }
    }

    /// Whether the proposal just added is the only one that waits.
    private boolean isAlone() {
        return !concurrent
                && submitter == null
                && backlog.openCount() == 1
                && !backlog.hasSealed()
                && !inFlight.isFull()
                && !inFlight.hasUnsettled();
    }

    /// Submits the batches that are ready, unless another thread is already doing so.
    private void sendReady() {
        for (Connection to = connection; to != null && submitter == null; to = connection) {
            Batch next = next();
            if (next == null) {
                return;
            }
            send(next, to);
        }
    }

    /// Submits a batch without the lock, so that other callers can fill the next one or time out.
    private void send(Batch batch, Connection to) {
        submitter = Thread.currentThread();
        lock.unlock();
        try {
            to.submit(batch);
        } finally {
            lock.lock();
            submitter = null;
        }
    }

    private @Nullable Batch next() {

        Batch again = inFlight.nextToResend();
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
            inFlight.add(next);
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
            sendReady();
        } finally {
            lock.unlock();
        }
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

    /// Renumbers the in-flight batches in a new session, after the log turned out to hold a higher
    /// session, so that none of them was admitted. Call only while disconnected. Every rejected
    /// batch triggers a call; only the first has an effect.
    public void beginSession(long higher) {
        lock.lock();
        try {
            assert connection == null : "no batch is renumbered while it may be sent";
            inFlight.begin(higher);
        } finally {
            lock.unlock();
        }
    }

    /// The connection, if it is that of a standalone member.
    @Nullable DirectConnection direct() {
        return connection instanceof DirectConnection to ? to : null;
    }

    /// Whether the current thread is committing a batch itself, and will send the next afterwards.
    boolean isCommittingHere() {
        return Thread.currentThread().equals(submitter);
    }

    boolean isConnected() {
        return connection != null;
    }

    /// Waits briefly for the callers of a completed batch, and sends the next. The lock is held.
    ///
    /// @param queued the proposals that were in the open batch before those callers were answered
    void sendAfter(Batch batch, int queued) {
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
        sendReady();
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

    /// The budget for unsent and in-flight proposals, which also controls admission.
    public PendingBudget budget() {
        return budget;
    }

    /// The part that answers the callers.
    public Completion completion() {
        return completion;
    }
}
