package concord.raft.members;

import org.jspecify.annotations.Nullable;

/// Runs blocking work for a periodic caller, at most one at a time.
final class BackgroundTask {

    private @Nullable Thread thread;

    /// Starts the work, unless the last is still running.
    synchronized void start(Runnable work) {
        if (thread == null || !thread.isAlive()) {
            thread = Thread.ofVirtual().name("concord-membership").start(work);
        }
    }

    synchronized void interrupt() {
        if (thread != null) {
            thread.interrupt();
        }
    }
}
