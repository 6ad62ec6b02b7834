package concord.simulation.check;

import concord.simulation.kernel.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// A waiter with nobody ahead is granted in time, also during a fault, while its member is in a
/// healthy majority. Each process has its own.
public final class Grants {

    /// Enough to replace a dead connection, or to elect a leader.
    private static final Duration LIMIT = Duration.ofSeconds(3);

    private static final class Waiter {
        final String queue;
        final BooleanSupplier isFirst;
        long dueSince = Scheduler.get().now();

        Waiter(String queue, BooleanSupplier isFirst) {
            this.queue = queue;
            this.isFirst = isFirst;
        }
    }

    private final Timeline timeline;
    private final List<Waiter> waiting = new ArrayList<>();

    public Grants(Timeline timeline) {
        this.timeline = timeline;
    }

    /// Makes a call that waits in a queue.
    ///
    /// @param isFirst whether nobody is ahead of it in the model
    public <T> T waits(String queue, BooleanSupplier isFirst, Supplier<T> call) {
        Waiter waiter = new Waiter(queue, isFirst);
        waiting.add(waiter);
        try {
            return call.get();
        } finally {
            waiting.remove(waiter);
        }
    }

    /// Called periodically.
    ///
    /// @param healthySince the true time from which the member has been in a healthy majority
    public void check(long healthySince) {
        long now = Scheduler.get().now();
        for (Waiter waiter : waiting) {
            if (!waiter.isFirst.getAsBoolean()) {
                waiter.dueSince = now;
            } else if (now - Math.max(waiter.dueSince, healthySince) > LIMIT.toNanos()) {
                timeline.fail(
                        "a waiter with nobody ahead in %s is not granted within %d s"
                                .formatted(waiter.queue, LIMIT.toSeconds()));
            }
        }
    }
}
