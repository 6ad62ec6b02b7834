package concord.raft.commit;

import concord.core.ConcordException;
import concord.core.spi.Origin;
import concord.core.spi.Proposal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Answers the callers of a [GroupCommitter], with a result or a failure.
///
/// A lone blocked caller is answered by the thread that applies its batch, the blocked callers of
/// an otherwise idle standalone member by its log thread, and all others by `concord-complete`.
/// Only that last thread runs the application's callbacks.
public final class Completion {

    private final GroupCommitter committer;
    private final Executor completer;
    private final AtomicLong applied = new AtomicLong();

    // These are the committer's, and its lock guards them.
    private final ReentrantLock lock;
    private final PendingBudget budget;
    private final Backlog backlog;
    private final InFlightBatches inFlight;

    Completion(
            GroupCommitter committer,
            Executor completer,
            ReentrantLock lock,
            Backlog backlog,
            InFlightBatches inFlight) {
        this.committer = committer;
        this.completer = completer;
        this.lock = lock;
        this.budget = committer.budget();
        this.backlog = backlog;
        this.inFlight = inFlight;
    }

    /// Completes an applied batch, whose proposals now hold their replies.
    public void applied(Batch batch) {
        if (batch.settle()) {
            applied.incrementAndGet();
            if (batch.proposals().size() == 1 && isAwaited(batch) && releaseIfAlone(batch)) {
                completeSafely(batch.proposals().getFirst());
            } else if (!completeOnLogThread(batch)) {
                completer.execute(() -> complete(batch, Proposal::complete));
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

    /// Releases the batch if its caller has committed it, or if there is nothing to send next.
    private boolean releaseIfAlone(Batch batch) {
        lock.lock();
        try {
            boolean isAlone =
                    committer.isCommittingHere()
                            || (inFlight.size() == 1
                                    && backlog.openCount() == 0
                                    && !backlog.hasSealed());
            if (isAlone) {
                release(batch);
            }
            return isAlone;
        } finally {
            lock.unlock();
        }
    }

    /// Completes the batch on a standalone member's log thread, if that would otherwise sleep. This
    /// saves two wake-ups. The lock keeps later batches, whose syncs may hang, from being queued
    /// first.
    private boolean completeOnLogThread(Batch batch) {
        GroupCommitter.DirectConnection log = committer.direct();
        if (log == null || !isAwaited(batch)) {
            return false;
        }
        lock.lock();
        try {
            return inFlight.size() == 1
                    && log.equals(committer.direct())
                    && log.offer(() -> complete(batch, Completion::completeSafely));
        } finally {
            lock.unlock();
        }
    }

    /// Completes a proposal, or fails it if its result cannot be built, as for lack of heap. An
    /// exception must not stop the applying thread.
    private static void completeSafely(Proposal proposal) {
        try {
            proposal.complete();
        } catch (RuntimeException | Error e) {
            proposal.fail(
                    new ConcordException.Internal(
                            "the write took effect, but its result could not be built", e));
        }
    }

    /// Answers the callers of a batch, and has the next one sent.
    private void complete(Batch batch, Consumer<Proposal> answer) {
        int queued = queued(); // before the first caller can return
        batch.proposals().forEach(answer);
        lock.lock();
        try {
            release(batch);
            committer.sendAfter(batch, queued);
        } finally {
            lock.unlock();
        }
    }

    private void release(Batch batch) {
        inFlight.remove(batch);
        budget.release(batch.proposals());
    }

    private int queued() {
        lock.lock();
        try {
            return backlog.openCount();
        } finally {
            lock.unlock();
        }
    }

    private void failed(Batch batch, ConcordException failure) {
        if (batch.settle()) {
            completer.execute(() -> complete(batch, proposal -> proposal.fail(failure)));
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
            isConnected = committer.isConnected();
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

    /// The number of batches applied so far.
    long progress() {
        return applied.get();
    }

    /// Rejects new proposals and fails all pending ones.
    public void stop(String why) {
        budget.end(why);
        List<Batch> unsent;
        List<Batch> out;
        lock.lock();
        try {
            committer.disconnect();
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
