package concord.simulation.kernel;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// A simulated thread, and the scheduler that the JDK knows it by.
///
/// Its code runs on a virtual *twin*. A platform thread remains an unstarted *shell*, which the
/// program sees as the current thread.
final class Task implements Executor {

    private final Scheduler scheduler;
    final int number;
    final SimulatedProcess process;
    final Thread twin;
    final Thread shell;
    long stallNanos;
    boolean isAtMonitor;

    Task(
            Scheduler scheduler,
            int number,
            SimulatedProcess process,
            @Nullable Thread shell,
            @Nullable String name,
            Runnable body) {
        this.scheduler = scheduler;
        this.number = number;
        this.process = process;
        this.twin = Internals.newVirtualThread(this, name, () -> run(body));
        this.shell = shell == null ? twin : shell;
    }

    private void run(Runnable body) {
        process.threads.put(number, twin);
        try {
            body.run();
        } catch (Throwable e) {
            scheduler.died(e);
            Thread.UncaughtExceptionHandler handler = shell.getUncaughtExceptionHandler();
            if (!(handler instanceof ThreadGroup)) {
                handler.uncaughtException(shell, e);
            }
        } finally {
            process.threads.remove(number);
        }
    }

    @Override
    public void execute(Runnable resume) {
        scheduler.wake(this, resume, stallNanos);
    }
}
