package concord.core.recipe;

import concord.core.Store;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// The background tasks of one kind for one store. They run on a limited number of threads, and
/// wait in order for one. So a store that does not respond neither multiplies the threads nor
/// delays the tasks of another.
record Lane(Subject subject, int threads) {

    /// The pause before another attempt to start a thread.
    private static final long NO_THREAD_NANOS = 100_000_000;

    private static final Map<Lane, Backlog> BUSY = new HashMap<>();

    private static final class Backlog {
        final SequencedSet<Runnable> waiting = new LinkedHashSet<>();
        int running;
    }

    /// Renews leases.
    static Lane ofRenewals(Store store) {
        return new Lane(Subject.shared(store, "renewals"), 64);
    }

    /// Retries the revocations that have failed.
    static Lane ofRevocations(Store store) {
        return new Lane(Subject.shared(store, "revocations"), 16);
    }

    /// Notices that a lease has run out, while its renewal still waits.
    static Lane ofClocks(Store store) {
        return new Lane(Subject.shared(store, "clocks"), 8);
    }

    /// Watches the keys of holders. Each watch also takes a stream of a client's connection.
    static Lane ofWatches(Store store) {
        return new Lane(Subject.shared(store, "watches"), 256);
    }

    /// Sends the combined updates of counters and rate limiters.
    static Lane ofUpdates(Store store) {
        return new Lane(Subject.shared(store, "updates"), 64);
    }

    /// Runs a task, which may block, after a delay.
    ///
    /// @return the means to cancel it during that delay
    Future<?> after(long nanos, Runnable task) {
        return Background.after(nanos, () -> run(task));
    }

    /// Runs a task, which may block, as soon as a thread is free.
    void run(Runnable task) {
        synchronized (BUSY) {
            Backlog backlog = backlog();
            if (backlog.running == threads) {
                backlog.waiting.add(task);
                return;
            }
            backlog.running += 1;
        }
        try {
            Background.now(() -> work(task));
        } catch (OutOfMemoryError noThread) {
            vacate();
            var unused = after(NO_THREAD_NANOS, task);
        }
    }

    /// Drops a task that still waits for a thread.
    void withdraw(Runnable task) {
        synchronized (BUSY) {
            Backlog backlog = BUSY.get(this);
            if (backlog != null) {
                backlog.waiting.remove(task);
            }
        }
    }

    private void work(Runnable first) {
        for (Runnable task = first; task != null; task = next()) {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                Thread thread = Thread.currentThread();
                thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
            }
        }
    }

    /// Takes the next task, or else gives up this thread's place.
    private @Nullable Runnable next() {
        synchronized (BUSY) {
            SequencedSet<Runnable> waiting = backlog().waiting;
            if (!waiting.isEmpty()) {
                return waiting.removeFirst();
            }
            vacate();
            return null;
        }
    }

    private void vacate() {
        synchronized (BUSY) {
            Backlog backlog = backlog();
            backlog.running -= 1;
            if (backlog.running == 0 && backlog.waiting.isEmpty()) {
                BUSY.remove(this);
            }
        }
    }

    private Backlog backlog() {
        return BUSY.computeIfAbsent(this, unused -> new Backlog());
    }
}
