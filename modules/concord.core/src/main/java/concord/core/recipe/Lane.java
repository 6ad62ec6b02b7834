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

    private static final Map<Lane, Backlog> BUSY = new HashMap<>();

    private static final class Backlog {
        final SequencedSet<Runnable> waiting = new LinkedHashSet<>();
        int running;
    }

    /// Renews and revokes leases.
    static Lane ofLeases(Store store) {
        return new Lane(Subject.shared(store, "leases"), 64);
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
            Backlog backlog = BUSY.computeIfAbsent(this, unused -> new Backlog());
            if (backlog.running == threads) {
                backlog.waiting.add(task);
                return;
            }
            backlog.running += 1;
        }
        try {
            Background.now(() -> work(task));
        } catch (OutOfMemoryError noThread) {
            work(task);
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
            Backlog backlog = BUSY.computeIfAbsent(this, unused -> new Backlog());
            if (!backlog.waiting.isEmpty()) {
                return backlog.waiting.removeFirst();
            }
            backlog.running -= 1;
            if (backlog.running == 0) {
                BUSY.remove(this);
            }
            return null;
        }
    }
}
