package concord.core.recipe;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.hold.Background;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// Runs one kind of background task for one store, on a limited number of threads. Further tasks
/// wait in order. A store that does not respond therefore cannot multiply the threads, and cannot
/// delay the tasks of another kind or another store.
final class Lane {

    /// The pause before another attempt to start a thread, after the system has refused one.
    private static final long NO_THREAD_NANOS = 100_000_000;

    private final Background background;
    private final int maxThreads;

    /// The tasks that wait for a thread.
    @GuardedBy("this")
    private final SequencedSet<Runnable> waiting = new LinkedHashSet<>();

    @GuardedBy("this")
    private int running;

    Lane(int maxThreads, Background background) {
        this.background = background;
        this.maxThreads = maxThreads;
    }

    /// Runs a task, which may block, after a delay.
    ///
    /// @return a future that can cancel the task during that delay
    Future<?> after(long nanos, Runnable task) {
        return background.after(nanos, () -> run(task));
    }

    /// Runs a task, which may block, as soon as a thread is free.
    void run(Runnable task) {
        synchronized (this) {
            if (running == maxThreads) {
                waiting.add(task);
                return;
            }
            running += 1;
        }
        try {
            background.now(() -> work(task));
        } catch (OutOfMemoryError noThread) {
            synchronized (this) {
                running -= 1;
            }
            var _ = after(NO_THREAD_NANOS, task);
        }
    }

    /// Drops a task that still waits for a thread.
    synchronized void withdraw(Runnable task) {
        waiting.remove(task);
    }

    private void work(Runnable first) {
        for (Runnable task = first; task != null; task = nextOrRetire()) {
            Background.runLogged(task);
        }
    }

    /// Takes the next task. If no task waits, the calling thread no longer counts as running.
    private synchronized @Nullable Runnable nextOrRetire() {
        if (waiting.isEmpty()) {
            running -= 1;
            return null;
        }
        return waiting.removeFirst();
    }
}
