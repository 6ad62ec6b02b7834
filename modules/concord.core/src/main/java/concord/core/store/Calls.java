package concord.core.store;

import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.machine.Pending;
import concord.core.request.Context;
import concord.core.spi.Engine;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Sends requests through the engine: writes are proposed, reads wait for the read barrier. A
/// timeout reports whether the write may have taken effect.
///
/// @param engine replicates the writes
/// @param limits the limits on their size
/// @param timer spares blocked callers a timer of their own
public record Calls(Engine engine, Limits limits, SharedTimer timer) {

    /// Calls through an engine, with the limits of the settings.
    public Calls(Engine engine, Settings settings) {
        this(engine, Limits.of(settings, engine), new SharedTimer());
    }

    /// Waits until the local state holds all that a read must see.
    public void awaitBarrier(Context context) {
        CompletableFuture<Void> barrier = engine.barrier(context.consistency());
        if (!barrier.isDone() || barrier.isCompletedExceptionally()) {
            try {
                await(barrier, context.timeout(), System.nanoTime(), null);
            } finally {
                barrier.cancel(false);
            }
        }
    }

    /// The barrier, or a time-out where it does not pass in time.
    CompletableFuture<Void> barrier(Context context) {
        CompletableFuture<Void> barrier = engine.barrier(context.consistency());
        Duration timeout = context.timeout();
        return barrier.isDone()
                ? barrier
                : barrier.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                        .exceptionallyCompose(e ->
                                CompletableFuture.failedFuture(
                                        e instanceof TimeoutException ? unread(timeout) : e));
    }

    /// Proposes a command and waits for its answer.
    public <R> R write(Command command, Function<Reply, R> answer, Duration timeout) {
        long start = System.nanoTime();
        var pending = new Pending<>(command, answer, null);
        limits.check(pending);
        engine.propose(pending, timeout.toNanos());
        return await(pending, timeout, start, pending);
    }

    /// Proposes a command asynchronously. Blocks only while the write queue is full.
    <R> CompletableFuture<R> propose(
            Command command, Function<Reply, R> answer, Duration timeout, long patienceNanos) {
        var pending = new Pending<>(command, answer, timeout);
        limits.check(pending);
        engine.propose(pending, patienceNanos);
        return pending;
    }

    /// The failure of a read that timed out, distinguishing a missing leader from slowness.
    private ConcordException unread(Duration timeout) {
        return engine.status()
                .problem()
                .<ConcordException>map(why ->
                        new ConcordException.Unavailable(
                                why + ", for " + timeout.toMillis() + " ms; nothing was read"))
                .orElseGet(() -> ConcordException.Timeout.ofRead(timeout));
    }

    /// Withdraws a write that timed out, if possible, and returns its failure.
    private ConcordException unanswered(Pending<?> pending, Duration timeout) {
        if (!engine.withdraw(pending)) {
            return ConcordException.Timeout.ofWrite(timeout);
        }
        return engine.status()
                .problem()
                .<ConcordException>map(
                        why -> ConcordException.Unavailable.ofUnsentWrite(timeout, why))
                .orElseGet(() -> ConcordException.Timeout.ofUnsentWrite(timeout));
    }

    /// @param timeout how long the call may take
    /// @param start when the call began: waiting for room is part of it
    /// @param write what was proposed; null when it is a read that waits
    private <T> T await(
            CompletableFuture<T> future, Duration timeout, long start, @Nullable Pending<?> write) {
        if (timeout.toNanos() - (System.nanoTime() - start) > SharedTimer.PERIOD.toNanos()) {
            timer.await(future);
        }
        try {
            long left = timeout.toNanos() - (System.nanoTime() - start);
            return future.get(Math.max(0, left), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ConcordException failure) {
                // The failure was made on another thread; the caller's own trace is the useful one.
                failure.addSuppressed(new CallerTrace());
                throw failure;
            }
            throw new ConcordException.Internal("the engine failed", e.getCause());
        } catch (TimeoutException e) {
            throw write == null ? unread(timeout) : unanswered(write, timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            String known =
                    write == null || engine.withdraw(write)
                            ? "nothing was changed"
                            : "the write may or may not take effect";
            throw new ConcordException.Unavailable("interrupted while waiting; " + known, e);
        }
    }

    /// Shows where the caller stood, under a failure that another thread has made.
    private static final class CallerTrace extends RuntimeException {
        private static final long serialVersionUID = 1L;

        CallerTrace() {
            super("called from here");
        }
    }
}
