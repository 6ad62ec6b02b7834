package concord.core.hold;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.WARNING;

import concord.core.ConcordException;
import concord.core.Store;
import concord.core.facade.LeasesFacade;
import concord.core.log.QueuedLogger;
import concord.core.request.FencedWriter;
import concord.core.request.Handler;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The thread of a recipe that runs in the background. It repeats a step until it is closed or its
/// store has ended. Nothing else ends it: whatever a step throws is recorded, and after a [Backoff]
/// the step runs again.
///
/// Only that thread calls [#failed] and [#succeeded] once it has started.
public final class Loop {

    /// Something that may be interrupted.
    public interface Step {
        /// Does it.
        void run() throws InterruptedException;
    }

    private final Background background;
    private final Optional<Handler> handler;
    private final String job;
    private final Backoff backoff = new Backoff();

    /// Completes at the first [#close], with the time since then.
    private final CompletableFuture<Stopwatch> closed = new CompletableFuture<>();

    private volatile @Nullable Thread thread;
    private volatile @Nullable Throwable failure;

    /// @param job completes "Cannot", as `follow 'flags/'` does
    public Loop(Store store, String job) {
        this.background = Background.of(store);
        this.handler = LeasesFacade.handlerBehind(store);
        this.job = job;
    }

    /// Starts the thread.
    ///
    /// @param atEnd runs on it after the last step, without a pending interrupt
    /// @throws OutOfMemoryError if the system refuses the thread
    public void start(Thread.Builder builder, Step step, Runnable atEnd) {
        Thread own =
                builder.unstarted(() -> {
                    repeat(step);
                    Thread.interrupted();
                    Background.runLogged(atEnd);
                });
        thread = own;
        own.start();
    }

    private void repeat(Step step) {
        while (goesOn()) {
            try {
                step.run();
            } catch (Throwable e) {
                failed(e);
                pause();
            }
        }
    }

    private void pause() {
        try {
            Thread.interrupted(); // the application's code may have left the flag set
            if (goesOn()) {
                background.sleep(backoff.nextNanos());
            }
        } catch (Throwable e) {
            // close() has interrupted it, or the heap is full
        }
    }

    /// Whether neither it nor its store has been closed.
    public boolean goesOn() {
        return !closed.isDone() && !(handler.isPresent() && handler.get().hasEnded());
    }

    /// Records a failure, and logs it if it is the first since a success.
    public void failed(Throwable cause) {
        var level = failure == null && goesOn() ? WARNING : DEBUG;
        failure = cause;
        try {
            if (cause instanceof ConcordException) {
                QueuedLogger.named("concord").log(level, describe(cause));
            } else {
                Background.log(level, describe(cause), cause);
            }
        } catch (OutOfMemoryError e) {
            // problem() reports it, once there is heap for the words
        }
    }

    /// Forgets the last failure.
    public void succeeded() {
        failure = null;
        backoff.reset();
    }

    /// Describes the last failure, unless a success has followed.
    public Optional<String> failure() {
        return Optional.ofNullable(failure).map(this::describe);
    }

    /// Like [#failure], but leaves out an outage, which ends by itself.
    public Optional<String> refusal() {
        return Optional.ofNullable(failure)
                .filter(it -> goesOn() && !(it instanceof ConcordException e && e.isTransient()))
                .map(this::describe);
    }

    /// The message of the application's exception may quote a secret.
    private String describe(Throwable cause) {
        return "Cannot %s, and retries: %s"
                .formatted(
                        job,
                        cause instanceof ConcordException
                                ? cause.getMessage()
                                : cause.getClass().getName());
    }

    /// Ends the loop after this step, which the first call interrupts unless that step makes it.
    public void close() {
        Thread own = thread;
        if (closed.complete(Stopwatch.start(background)) && own != null && !isCaller()) {
            own.interrupt();
        }
    }

    /// Whether the calling thread is its own.
    public boolean isCaller() {
        return Thread.currentThread().equals(thread);
    }

    /// Waits for the end of the thread, unless that is the caller. The limit counts from the first
    /// [#close], so that loops that end together share it.
    ///
    /// An interrupt ends the wait, unless the caller works under a hold. Such work is interrupted
    /// by its own stop, as when it shuts its application down.
    ///
    /// @return whether the thread has outlasted the limit
    public boolean outlasts(Duration limit) {
        Thread own = thread;
        boolean wasInterrupted = false;
        try {
            while (own != null
                    && !isCaller()
                    && (!wasInterrupted || FencedWriter.CURRENT.isBound())) {
                try {
                    return !own.join(limit.minusNanos(closed.join().leastNanos()));
                } catch (InterruptedException e) {
                    wasInterrupted = true;
                }
            }
            return false;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
