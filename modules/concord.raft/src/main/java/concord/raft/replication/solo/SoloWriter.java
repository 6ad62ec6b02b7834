package concord.raft.replication.solo;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.engine.Proposal;
import concord.core.spi.Observer;
import concord.raft.disk.log.LogEntry;
import concord.raft.disk.log.SoloLog;
import concord.raft.health.Progress;
import concord.raft.replication.apply.LogClock;
import concord.raft.replication.apply.LogMachine;
import concord.raft.replication.commit.Batch;
import concord.raft.replication.commit.GroupCommitter;
import java.io.Closeable;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/// Writes, syncs and applies the batches of a standalone member: on the thread `concord-log`, or on
/// the thread of a lone blocking caller, which then never parks. Large batches are applied on
/// `concord-apply`. Between two batches, the log thread may answer blocking callers.
///
/// The thread that holds `lock` writes `isSyncing`, which the watchdog reads.
public final class SoloWriter implements GroupCommitter.DirectConnection, Closeable {

    /// A smaller batch is applied in less time than another thread takes to wake.
    private static final int HAND_OVER_PROPOSALS = 256;

    private final SoloLog log;
    private final LogMachine machine;
    private final LogClock clock;
    private final int commandFormat;
    private final Observer observer;

    private final ExecutorService thread = singleThread("concord-log");

    /// Applies large batches, while the log thread syncs the next one.
    private final ExecutorService applier = singleThread("concord-apply");

    /// The number of entries that the applier has not finished. No other thread applies meanwhile.
    private final AtomicInteger handedOver = new AtomicInteger();

    /// Held while the applier works on an entry, so that closing can wait for it.
    private final ReentrantLock applying = new ReentrantLock();

    /// Held from the write until the entry is applied or handed over, so both happen in one order.
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final CallerThreads callers = new CallerThreads();

    private volatile boolean isSyncing;
    private volatile boolean closed;

    public SoloWriter(
            SoloLog log, LogMachine machine, LogClock clock, int commandFormat, Observer observer) {
        this.log = log;
        this.machine = machine;
        this.clock = clock;
        this.commandFormat = commandFormat;
        this.observer = observer;
    }

    private static ExecutorService singleThread(String name) {
        return Executors.newSingleThreadExecutor(
                Thread.ofPlatform()
                        .daemon()
                        .inheritInheritableThreadLocals(false)
                        .name(name)
                        .factory());
    }

    public SoloLog log() {
        return log;
    }

    /// The progress of writing and syncing the log.
    public Progress syncs() {
        return new Progress(log.lastIndex(), isSyncing);
    }

    /// A batch that arrives after closing is dropped: the committer fails or resends it.
    @Override
    public void submit(Batch batch) {
        var _ = offer(() -> commit(batch));
    }

    @Override
    public boolean offer(Runnable task) {
        return offer(thread, task);
    }

    private static boolean offer(Executor to, Runnable task) {
        try {
            to.execute(task);
            return true;
        } catch (RejectedExecutionException closing) {
            return false;
        }
    }

    @Override
    public boolean acceptsDirect(Proposal proposal) {
        if (!lock.tryLock()) {
            return false;
        }
        try {
            return handedOver.get() == 0
                    && log.isPrepared(proposal.length())
                    && machine.mayApplyOnCaller(proposal)
                    && callers.mayWrite();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void commit(Batch batch) {
        lock.lock();
        try {
            if (!closed && !batch.isSettled()) {
                LogEntryProto entry = append(batch);
                if (handedOver.get() == 0 && batch.proposals().size() < HAND_OVER_PROPOSALS) {
                    machine.apply(entry);
                } else {
                    handedOver.incrementAndGet();
                    var _ = offer(applier, () -> applyHandedOver(entry));
                }
            }
        } catch (Throwable e) {
            machine.notifyLogFailed(e, null);
        } finally {
            lock.unlock();
        }
    }

    private void applyHandedOver(LogEntryProto entry) {
        applying.lock();
        try {
            if (!closed) {
                machine.apply(entry);
                handedOver.decrementAndGet();
            }
        } finally {
            applying.unlock();
        }
    }

    @GuardedBy("lock")
    private LogEntryProto append(Batch batch) throws IOException {
        byte[] data = batch.attempt();
        LogEntry.format(data, commandFormat);
        LogEntry.stamp(data, clock.stamp());
        long start = System.nanoTime();
        isSyncing = true;
        LogEntryProto entry = log.append(data);
        long nanos = System.nanoTime() - start;
        callers.wrote(nanos);
        observer.logSynced(nanos);
        isSyncing = false;
        return entry;
    }

    /// Waits for the entry in progress. Nothing is written or applied afterwards.
    @Override
    public void close() throws IOException {
        closed = true;
        thread.shutdown();
        applier.shutdown();
        lock.lock();
        applying.lock();
        try {
            log.close();
        } finally {
            applying.unlock();
            lock.unlock();
        }
    }
}
