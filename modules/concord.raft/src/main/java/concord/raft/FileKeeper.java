package concord.raft;

import concord.core.log.QueuedLogger;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// Checks that a running member's files are in place, and keeps its identity up to date. It has a
/// thread of its own, since it syncs.
final class FileKeeper {

    private static final System.Logger LOG = QueuedLogger.named("concord.raft");

    private final EngineParts parts;
    private final ExecutorService thread =
            Executors.newSingleThreadExecutor(EngineParts.daemon("concord-files"));
    private Future<?> work = CompletableFuture.completedFuture(null);

    FileKeeper(EngineParts parts) {
        this.parts = parts;
    }

    /// Called periodically by one thread.
    ///
    /// @param isDue whether to do the work even if nothing is urgent
    void tick(boolean isDue) {
        recordPromises();
        if ((isDue || parts.identity.isUrgent() || parts.files.isSuspicious()) && work.isDone()) {
            work = CompletableFuture.runAsync(this::keep, thread);
        }
    }

    /// Notes in memory what the files hold now.
    void recordPromises() {
        try {
            Optional<RaftMode.OpenLog> log = parts.mode().openLog();
            if (log.isPresent() && parts.failStop.isRunning()) {
                parts.mode()
                        .promises()
                        .ifPresent(it -> parts.identity.promise(log.get().cluster(), it));
            }
        } catch (IOException | IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "the log is being closed", e);
        }
    }

    private void keep() {
        checkFiles();
        if (parts.files.isSuspicious()) {
            parts.wakeMaintenance();
        } else if (parts.failStop.isRunning()) {
            saveIdentity();
        }
    }

    private void checkFiles() {
        try {
            Optional<RaftMode.OpenLog> log = parts.mode().openLog();
            if (log.isPresent()) {
                parts.files
                        .check(log.get().cluster(), log.get().synced())
                        .ifPresent(parts.failStop::loseFiles);
            } else {
                parts.files.pause();
            }
        } catch (IOException | RuntimeException e) {
            parts.files.pause();
            LOG.log(System.Logger.Level.WARNING, "cannot check the files of data.dir", e);
        }
    }

    /// Only logs a failure, such as a full disk: a stale file merely understates the progress.
    private void saveIdentity() {
        try {
            parts.identity.save();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot write the identity", e);
        }
    }

    /// Waits until nothing is written any more.
    ///
    /// @param isSound whether to bring the identity up to date
    void finish(boolean isSound) {
        thread.close();
        if (isSound) {
            saveIdentity();
        }
    }
}
