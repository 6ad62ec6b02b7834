package concord.raft;

import concord.core.ConcordException;
import concord.core.log.QueuedLogger;
import concord.core.spi.Event;
import concord.raft.disk.RepairAdvice;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Stops a member that can no longer be trusted, or that closes. It then serves nothing, and gives
/// the reason in its status, in every error and to the observer.
final class FailStop {

    private static final String FILES_GONE =
            "the files of this member were deleted or replaced while it ran";
    private static final String LOST_FILES =
            FILES_GONE
                    + " (%s). Its memory may hold the only copy of the data: unless other members have it, download"
                    + " a backup before you stop this one (concord backup create DIRECTORY). Then: "
                    + RepairAdvice.REBUILD;

    private final EngineParts parts;
    private final AtomicReference<@Nullable String> reason = new AtomicReference<>();
    private ConcordException.@Nullable OpenFailed refusedStart;
    private boolean hasStarted;

    private volatile boolean isClosed;

    FailStop(EngineParts parts) {
        this.parts = parts;
    }

    boolean isRunning() {
        return reason() == null;
    }

    /// Null while the member runs.
    @Nullable String reason() {
        return reason.get();
    }

    /// Marks the start as over. Returns the `OpenFailed` that stopped the member meanwhile, if any.
    synchronized ConcordException.@Nullable OpenFailed endStart() {
        hasStarted = true;
        return refusedStart;
    }

    /// Whether the start reports this failure itself. It does so for a bad directory, since it may
    /// go on with an empty one.
    private synchronized boolean isLeftToStart(Throwable cause) {
        if (cause instanceof ConcordException.OpenFailed refused) {
            refusedStart = refused;
        }
        return !hasStarted && RepairAdvice.isRefusal(cause);
    }

    void fail(String why, Throwable cause) {
        boolean isQuiet = isLeftToStart(cause);
        if (!stop(why)) {
            return;
        }
        // Deleted files can fail a write before FileWatch has noticed them.
        Optional<String> vanished = parts.files.vanished();
        if (vanished.isPresent()) {
            keep(vanished.get());
            return;
        } else if (!isQuiet) {
            parts.observer.on(new Event.Failed(parts.node, why, cause));
        }
        // Lets the others continue without this member. Not on Ratis' thread: closing joins it.
        Thread.startVirtualThread(parts.mode()::close);
    }

    /// Stops a member whose files are gone.
    void loseFiles(String finding) {
        if (stop(LOST_FILES.formatted(finding))) {
            keep(finding);
        }
    }

    /// Closes Raft but keeps the state in memory, which may be the last copy. A server exits when
    /// the observers are told, so they are told only once the others have a majority.
    private void keep(String finding) {
        String why = LOST_FILES.formatted(finding);
        reason.set(why);
        QueuedLogger.named("concord.raft")
                .log(System.Logger.Level.ERROR, "Member {0} has stopped: {1}.", parts.node, why);
        Thread.ofPlatform()
                .daemon()
                .name("concord-keeper")
                .start(() -> {
                    parts.mode().close();
                    if (parts.mode().awaitOthers(() -> !isClosed)) {
                        parts.observer.on(
                                new Event.Failed(parts.node, why, new IOException(finding)));
                    }
                });
    }

    /// Whether the member has stopped because its files are gone.
    boolean hasLostFiles() {
        String why = reason();
        return why != null && why.startsWith(FILES_GONE);
    }

    /// Stops a member that closes.
    void close(String why) {
        isClosed = true;
        stop(why);
    }

    /// Stops serving. Only the first call has an effect, and its reason is kept.
    private boolean stop(String why) {
        boolean first = reason.compareAndSet(null, why);
        if (first) {
            parts.logMachine.end();
            parts.committer.completion().stop(why);
            parts.applied.fail(new ConcordException.Unavailable(why));
        }
        return first;
    }
}
