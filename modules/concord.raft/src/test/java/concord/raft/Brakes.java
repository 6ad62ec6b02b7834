package concord.raft;

import concord.core.spi.Event;
import concord.core.spi.Observer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Makes a member's syncs or its state machine hang. Both report to observers on their own thread.
public final class Brakes implements Observer {
    /// The work that can hang.
    public enum On {
        SYNC,
        APPLY
    }

    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private volatile @Nullable On held;
    private volatile boolean isHanging;

    /// Holds nothing yet.
    public Brakes() {}

    /// Lets the next such work hang.
    public void hold(On work) {
        held = work;
    }

    /// Whether some work has begun to hang.
    public boolean isHanging() {
        return isHanging;
    }

    /// Lets all work go on, for good.
    public void release() {
        released.complete(true);
    }

    @Override
    public void logSynced(long nanos) {
        pass(On.SYNC);
    }

    @Override
    public void on(Event event) {
        if (event instanceof Event.Applied) {
            pass(On.APPLY);
        }
    }

    private void pass(On work) {
        if (held == work) {
            isHanging = true;
            released.join();
        }
    }
}
