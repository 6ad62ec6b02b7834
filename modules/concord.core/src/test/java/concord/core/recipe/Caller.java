package concord.core.recipe;

import static concord.core.Eventually.await;
import static concord.core.Eventually.resultOf;

import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/// A call on a thread of its own.
record Caller<T>(Thread thread, FutureTask<T> result) {

    static <T> Caller<T> start(Callable<T> call) {
        var result = new FutureTask<>(call);
        return new Caller<>(Thread.startVirtualThread(result), result);
    }

    T get() {
        return resultOf(result);
    }

    /// Waits until the call has returned, or waits for something.
    Caller<T> settled() {
        await(() -> result.isDone() || thread.getState() == Thread.State.TIMED_WAITING);
        return this;
    }

    /// Interrupts the call, and returns its failure.
    Throwable interrupt() {
        thread.interrupt();
        await(result::isDone);
        return result.exceptionNow();
    }
}
