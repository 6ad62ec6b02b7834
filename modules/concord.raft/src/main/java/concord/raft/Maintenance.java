package concord.raft;

import concord.core.log.QueuedLogger;
import concord.core.spi.VitalThreads;
import concord.raft.commit.HeapGuard;
import concord.raft.health.Watchdog;
import concord.raft.peer.Leadership;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;

/// The periodic work of the engine. As an executor, it runs a task between two rounds.
///
/// A member at rest does a round once a second. [#wake] makes that ten, for as long as anything is
/// unfinished.
final class Maintenance implements Executor, AutoCloseable {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final EngineParts parts;
    private final HeapGuard heap;
    private final FileKeeper files;
    private final PeriodicTask maintenance =
            new PeriodicTask("concord-maintenance", INTERVAL, SECOND, this::maintain);

    /// Has its own thread, because a hanging disk blocks the maintenance.
    private final PeriodicTask watching =
            new PeriodicTask("concord-watchdog", Watchdog.INTERVAL, SECOND, this::watchProgress);

    private long dueNanos = System.nanoTime();

    Maintenance(EngineParts parts, HeapGuard heap, FileKeeper files) {
        this.parts = parts;
        this.heap = heap;
        this.files = files;
    }

    void start() {
        maintenance.start();
        watching.start();
    }

    /// Says that work has arrived, or that the cluster has changed.
    void wake() {
        maintenance.wake();
        watching.wake();
    }

    /// @return whether the member is at rest
    private boolean maintain() {
        try {
            parts.committer
                    .completion()
                    .expire(
                            System.nanoTime(),
                            parts.mode().noLeaderReason().orElse(Leadership.NO_LEADER));
            if (parts.failStop.isRunning()) {
                parts.mode().maintain();
                parts.mode()
                        .failure()
                        .ifPresent(cause ->
                                parts.failStop.fail(String.valueOf(cause.getMessage()), cause));
                maintainLog();
                parts.disk.check();
                heap.check();
                return isAtRest();
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "periodic maintenance failed", e);
        } catch (Error e) { // the executor would end the schedule without a word
            new VitalThreads(parts.failStop::fail).died(Thread.currentThread(), e);
        }
        return !parts.failStop.isRunning();
    }

    private boolean isAtRest() {
        return parts.committer.isEmpty()
                && !parts.files.isSuspicious()
                && !parts.identity.isUrgent()
                && parts.disk.problem().isEmpty()
                && parts.mode().isAtRest();
    }

    /// Retries compaction once a second: a segment may have been closed, or free space may have
    /// shrunk.
    private void maintainLog() {
        long now = System.nanoTime();
        boolean isDue = now - dueNanos >= 0;
        parts.logMachine.recordCommit();
        files.tick(isDue);
        if (isDue) {
            dueNanos = now + SECOND.toNanos();
            parts.purgeLog();
        }
    }

    /// @return whether no work is pending
    private boolean watchProgress() {
        try {
            if (parts.failStop.isRunning()) {
                parts.mode().watchProgress();
                return !parts.watchdog.isWaiting();
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "the log is being opened or closed", e);
        } catch (Error e) {
            new VitalThreads(parts.failStop::fail).died(Thread.currentThread(), e);
        }
        return !parts.failStop.isRunning();
    }

    @Override
    public void execute(Runnable task) {
        maintenance.execute(task);
    }

    @Override
    public void close() {
        maintenance.close();
        watching.close();
    }
}
