package concord.raft;

import concord.core.log.QueuedLogger;
import concord.core.spi.VitalThreads;
import concord.raft.commit.HeapGuard;
import concord.raft.health.Watchdog;
import concord.raft.peer.Leadership;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// The periodic work of the engine. As an executor, it runs a task between two rounds.
final class Maintenance implements Executor, AutoCloseable {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");
    private static final Duration INTERVAL = Duration.ofMillis(100);
    private static final int TICKS_PER_SECOND = 10;

    private final EngineParts parts;
    private final HeapGuard heap;
    private final FileKeeper files;
    private final ScheduledExecutorService maintenance =
            Executors.newSingleThreadScheduledExecutor(EngineParts.daemon("concord-maintenance"));

    /// Apart from the maintenance, which a hanging disk holds up.
    private final ScheduledExecutorService watching =
            Executors.newSingleThreadScheduledExecutor(EngineParts.daemon("concord-watchdog"));

    private int ticks;

    Maintenance(EngineParts parts, HeapGuard heap, FileKeeper files) {
        this.parts = parts;
        this.heap = heap;
        this.files = files;
    }

    void start() {
        var unused =
                maintenance.scheduleWithFixedDelay(
                        this::maintain, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        long millis = Watchdog.INTERVAL.toMillis();
        unused =
                watching.scheduleWithFixedDelay(
                        this::watchProgress, millis, millis, TimeUnit.MILLISECONDS);
    }

    private void maintain() {
        try {
            parts.committer.expire(
                    System.nanoTime(), parts.mode().noLeaderReason().orElse(Leadership.NO_LEADER));
            if (parts.failStop.isRunning()) {
                parts.mode().maintain();
                parts.mode()
                        .failure()
                        .ifPresent(cause ->
                                parts.failStop.fail(String.valueOf(cause.getMessage()), cause));
                maintainLog();
                parts.disk.check();
                heap.check();
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "periodic maintenance failed", e);
        } catch (Error e) { // the executor would end the schedule without a word
            new VitalThreads(parts.failStop::fail).died(Thread.currentThread(), e);
        }
    }

    /// Retries compaction once a second: a segment may have been closed, or free space may have
    /// shrunk.
    private void maintainLog() {
        boolean isDue = ticks++ % TICKS_PER_SECOND == 0;
        parts.logMachine.recordCommit();
        files.tick(isDue);
        if (isDue) {
            parts.purgeLog();
        }
    }

    private void watchProgress() {
        try {
            if (parts.failStop.isRunning()) {
                parts.mode().watchProgress();
            }
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "the log is being opened or closed", e);
        } catch (Error e) {
            new VitalThreads(parts.failStop::fail).died(Thread.currentThread(), e);
        }
    }

    @Override
    public void execute(Runnable task) {
        maintenance.execute(task);
    }

    @Override
    public void close() {
        maintenance.shutdownNow();
        watching.shutdownNow();
    }
}
