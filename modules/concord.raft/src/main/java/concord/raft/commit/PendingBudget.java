package concord.raft.commit;

import concord.core.ConcordException;
import concord.core.spi.Proposal;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/// The memory budget for uncommitted proposals. When it is exhausted, callers block or are
/// rejected.
///
/// The committer's lock guards it: [#await] and [#release] need it held.
public final class PendingBudget {

    /// The approximate heap cost of a proposal's objects, on top of its encoding.
    private static final int PROPOSAL_BYTES = 200;

    private final ReentrantLock lock;
    private final Condition changed;
    private final Admission admission;
    private final long maxBytes;
    private long bytes;

    /// The memory that the pending proposals will add to the store beyond their bytes. It is not in
    /// use yet, so it counts only towards the limit of the store.
    private long growth;

    private int waiting;

    /// @param store throws if the store cannot hold the given number of additional bytes
    PendingBudget(ReentrantLock lock, long maxBytes, LongConsumer store) {
        this.lock = lock;
        this.changed = lock.newCondition();
        this.admission = new Admission(store);
        this.maxBytes = maxBytes;
    }

    /// Reserves capacity for a proposal, waiting at most the given time.
    ///
    /// @throws ConcordException if the proposal is rejected, with the reason
    void await(Proposal proposal, long timeoutNanos) {
        long size = size(proposal);
        admission.check(proposal, bytes + growth);
        long left = timeoutNanos;
        while (bytes > 0 && bytes + size > maxBytes) {
            if (left <= 0) {
                throw new ConcordException.Overloaded(
                        bytes
                                + " bytes are waiting to be committed; the limit is "
                                + maxBytes
                                + " (limits.pending-max-bytes). Nothing was written: try again"
                                + " after a pause");
            }
            left = awaitChange(left);
            admission.check(proposal, bytes + growth);
        }
        bytes += size;
        growth += proposal.growth();
    }

    /// The approximate heap size of a proposal, in bytes.
    private static long size(Proposal proposal) {
        return (long) proposal.length() + PROPOSAL_BYTES;
    }

    @SuppressWarnings("WaitNotInLoop") // its caller loops over its condition
    private long awaitChange(long nanos) {
        waiting++;
        try {
            return changed.awaitNanos(nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConcordException.Unavailable(
                    "interrupted while waiting for pending writes to drain; nothing"
                            + " was written",
                    e);
        } finally {
            waiting--;
        }
    }

    /// Releases reserved capacity.
    void release(List<Proposal> proposals) {
        for (Proposal proposal : proposals) {
            bytes -= size(proposal);
            growth -= proposal.growth();
        }
        assert bytes >= 0 && growth >= 0 : "each proposal is released once";
        if (waiting > 0) {
            changed.signalAll();
        }
    }

    /// Waits until all capacity is released, the timeout expires, or the thread is interrupted.
    public void drain(long nanos) {
        lock.lock();
        waiting++;
        try {
            long left = nanos;
            while (bytes > 0 && left > 0) {
                left = changed.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            waiting--;
            lock.unlock();
        }
    }

    /// Rejects all writes, or those that add data, until the same guard calls [#resume]. A guard's
    /// latest call wins.
    public void pause(
            Admission.Guard guard,
            Admission.Refused refused,
            Supplier<? extends ConcordException> why) {
        change(() -> admission.pause(guard, refused, why));
    }

    /// Accepts proposals again, unless another guard rejects them or [#end] was called.
    public void resume(Admission.Guard guard) {
        change(() -> admission.resume(guard));
    }

    /// Rejects all proposals from now on. The latest reason wins.
    public void end(String why) {
        change(() -> admission.end(why));
    }

    private void change(Runnable change) {
        lock.lock();
        try {
            change.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
