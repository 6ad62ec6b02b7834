package concord.core.hold;

import static java.lang.System.Logger.Level.WARNING;

import concord.core.Store;
import concord.core.facade.LeasesFacade;
import concord.core.log.QueuedLogger;
import concord.core.request.Attachments;
import concord.core.request.Handler;
import concord.core.value.Unquoted;
import java.util.concurrent.Future;

/// The one source of time for a store's recipes, and the threads that act when a time has come.
///
/// These are the holder's clocks, and not the member's: a test that moves a member's clock must not
/// stop a caller's timeout. The recipes' own tests substitute clocks that they move themselves.
public interface Background extends Attachments.Closing {

    /// Returns that of the member or the client behind a store.
    static Background of(Store store) {
        return LeasesFacade.handlerBehind(store)
                .map(Background::of)
                .orElseGet(() -> BackgroundThreads.OF_TEST_DOUBLES);
    }

    /// Returns that of a member or a client.
    static Background of(Handler handler) {
        return handler.attachments().get(Background.class, BackgroundThreads::new);
    }

    /// Returns monotonic time, which stands still while the machine is suspended.
    long nanoTime();

    /// Returns the time of the wall clock, which can be stepped.
    long wallMillis();

    /// Pauses the calling thread.
    void sleep(long nanos) throws InterruptedException;

    /// Runs a task, which may block.
    ///
    /// @throws OutOfMemoryError if the system refuses a thread
    void now(Runnable task);

    /// Runs a task, which must not block, after a delay. It needs no new thread while another such
    /// task is pending, as one is for each lease that is kept.
    ///
    /// @return a future that can cancel the task before it starts
    Future<?> after(long nanos, Runnable task);

    /// Prepares a task that may block. It gets a thread of its own with the caller's class loader,
    /// and runs even if the system refuses threads by then.
    ///
    /// @return the action that starts the task
    Runnable prepare(String name, Runnable task);

    /// Ends the idle threads. Tasks still run, since the holder of a lock must learn of its loss.
    @Override
    void close();

    /// Returns a builder of platform threads that do not keep the JVM alive.
    static Thread.Builder threads(String name) {
        return Thread.ofPlatform().daemon().name(name);
    }

    /// Runs a task, and logs whatever it throws. A future would hide that, and a thread would end.
    static void runLogged(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            log(WARNING, "A callback or a background task of a recipe has failed.", e);
        }
    }

    /// Logs a failure. It never throws, since its callers must go on even without any free heap.
    static void log(System.Logger.Level level, String message, Throwable failure) {
        try {
            QueuedLogger.named("concord").log(level, message, Unquoted.ifConverting(failure));
        } catch (Throwable e) {
            // nothing is left with which to report it
        }
    }
}
