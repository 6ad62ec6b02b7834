package concord.raft;

import concord.core.ConcordException;
import concord.core.spi.Event;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Stops a member that can no longer be trusted, or that closes. It then serves nothing, and gives
/// the reason in its status, in every error and to the observer.
final class FailStop {

    private final EngineParts parts;
    private final AtomicReference<@Nullable String> reason = new AtomicReference<>();
    private volatile ConcordException.@Nullable OpenFailed refusedStart;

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

    /// The failure, if it has its own advice for a start.
    ConcordException.@Nullable OpenFailed refusedStart() {
        return refusedStart;
    }

    void fail(String why, Throwable cause) {
        if (cause instanceof ConcordException.OpenFailed refused) {
            refusedStart = refused;
        }
        if (stop(why)) {
            parts.observer.on(new Event.Failed(parts.node, why, cause));
            // Lets the others continue without this member. Not on Ratis' thread: closing joins it.
            Thread.startVirtualThread(parts.mode()::close);
        }
    }

    /// Stops serving. Only the first call has an effect, and its reason is kept.
    boolean stop(String why) {
        boolean first = reason.compareAndSet(null, why);
        if (first) {
            parts.logMachine.end();
            parts.committer.stop(why);
            parts.applied.fail(new ConcordException.Unavailable(why));
        }
        return first;
    }
}
