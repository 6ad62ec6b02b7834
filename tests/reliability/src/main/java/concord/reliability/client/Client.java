package concord.reliability.client;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// A client that repeats a step on its own thread until it is stopped.
abstract class Client {

    final Tally tally;
    private final Thread thread = Thread.ofVirtual().unstarted(this::run);
    private volatile boolean stopped;

    Client(Tally tally) {
        this.tally = tally;
    }

    /// Takes one step.
    ///
    /// @return the pause before the next, in nanoseconds
    abstract long step();

    /// Runs after the last step.
    void finish() {}

    private void run() {
        try {
            while (!stopped) {
                LockSupport.parkNanos(step());
            }
        } catch (RuntimeException e) {
            tally.unexpected("a client failed: " + e);
        } finally {
            finish();
        }
    }

    final void start() {
        thread.start();
    }

    final void stop() {
        stopped = true;
    }

    final boolean isStopped() {
        return stopped;
    }

    /// Waits for the last step.
    final void join() {
        if (!Waiting.until(() -> !thread.isAlive(), Duration.ofMinutes(1))) {
            throw new IllegalStateException("a client did not stop");
        }
    }
}
