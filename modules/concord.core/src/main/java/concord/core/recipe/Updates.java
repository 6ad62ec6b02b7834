package concord.core.recipe;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Entry;
import concord.core.ErrorCode;
import concord.core.Store;
import concord.core.WriteOutcome;
import concord.core.request.Context;
import concord.core.request.Handler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Updates keys by compare-and-set. A process has one update of a key in progress, and combines the
/// calls that arrive meanwhile into the next. If that fails, they all fail. A call ends within the
/// store's timeout, which covers its wait, its requests and their repetitions.
///
/// @param <T> the argument of a call
/// @param <R> its result
final class Updates<T, R> {

    private static final long FIRST_PAUSE_NANOS = MILLISECONDS.toNanos(2);
    private static final long LONGEST_PAUSE_NANOS = MILLISECONDS.toNanos(200);

    /// Reads the key, and writes it once for all calls.
    interface Attempt<T, R> {

        /// Returns a result for each call, or empty if another process has written first.
        ///
        /// @param store supplies the store for one request, with the time that is left
        Optional<List<R>> make(Supplier<Store> store, String key, List<T> calls);
    }

    /// @param isSent whether the call is part of an attempt that may write
    private record Call<T, R>(
            T argument, Deadline deadline, CompletableFuture<R> result, AtomicBoolean isSent) {

        /// Joins an attempt, unless the caller has left.
        ///
        /// This sets `isSent` and then reads `result`; [#leave] completes `result` and then reads
        /// `isSent`. So a caller that is told `NOT_APPLIED` is never part of a write.
        boolean join() {
            isSent.set(true);
            return !result.isDone();
        }

        /// Keeps the call out of further attempts, and returns what is known about its effect.
        WriteOutcome leave() {
            boolean isUnsent = result.cancel(false) && !isSent.get();
            return isUnsent ? WriteOutcome.NOT_APPLIED : WriteOutcome.UNKNOWN;
        }
    }

    /// Identifies the calls that may share an update. They need the same key, and also the same
    /// rights and options, because one request serves them all.
    private record Target(@Nullable Handler rights, @Nullable Context options, String key) {}

    private final Attempt<T, R> attempt;
    private final Lane lane;

    /// The calls for the next update, for each key that has one in progress.
    @GuardedBy("this")
    private final Map<Target, List<Call<T, R>>> waiting = new HashMap<>();

    /// @param lane runs the combined updates
    Updates(Attempt<T, R> attempt, Lane lane) {
        this.attempt = attempt;
        this.lane = lane;
    }

    /// Makes a read of an attempt. Its failure leaves no doubt about the update.
    static <V> V read(Supplier<V> read) {
        try {
            return read.get();
        } catch (ConcordException e) {
            throw e.isTransient() ? e.withOutcome(WriteOutcome.NOT_APPLIED) : e;
        }
    }

    /// Holds if a key is still as it was read.
    static Condition unchanged(Optional<Entry> read) {
        return read.map(it -> Condition.modRevision(it.modRevision())).orElse(Condition.ABSENT);
    }

    /// Converts the value of a key.
    ///
    /// @param type a primitive type, which no JSON `null` fits
    static <N> N number(Entry entry, Class<N> type) {
        try {
            return entry.value().as(type);
        } catch (ConcordException.InvalidRequest e) {
            throw new ConcordException.InvalidRequest(
                    "cannot count with key '" + entry.key() + "': " + e.getMessage(), e);
        }
    }

    /// Applies one call to a key, alone or together with others, and returns its result.
    R call(RecipeStore store, String key, T argument) {
        var target = new Target(store.rights(), store.options(), key);
        Duration timeout = store.updateTimeout();
        var call =
                new Call<T, R>(
                        argument,
                        Deadline.of(store.background(), timeout),
                        new CompletableFuture<>(),
                        new AtomicBoolean());
        if (startOrEnqueue(target, call)) {
            try {
                update(store, key, List.of(call));
            } finally {
                startNext(store, target);
            }
        }
        try {
            return call.result().get(call.deadline().leftNanos(), NANOSECONDS);
        } catch (TimeoutException e) {
            String message =
                    "the update of '%s' had to wait for others, and did not end within %d ms"
                            .formatted(key, timeout.toMillis());
            throw ConcordException.reported(ErrorCode.TIMEOUT, message, 0)
                    .withOutcome(call.leave());
        } catch (InterruptedException e) {
            throw Deadline.interrupted(e).withOutcome(call.leave());
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw new IllegalStateException("the update has failed", e.getCause());
        }
    }

    /// @return true if the caller must make the update, and false if its call waits for the next
    private synchronized boolean startOrEnqueue(Target target, Call<T, R> call) {
        List<Call<T, R>> next = waiting.putIfAbsent(target, new ArrayList<>());
        if (next != null) {
            next.add(call);
        }
        return next == null;
    }

    /// Starts the update for the calls that have arrived during the last one. It runs on a
    /// background thread, so that an interrupt of one caller does not fail the others.
    private void startNext(RecipeStore store, Target target) {
        List<Call<T, R>> calls = takeWaiting(target);
        if (!calls.isEmpty()) {
            lane.run(() -> answer(store, target, calls));
        }
    }

    private synchronized List<Call<T, R>> takeWaiting(Target target) {
        List<Call<T, R>> calls = Objects.requireNonNull(waiting.remove(target));
        if (!calls.isEmpty()) {
            waiting.put(target, new ArrayList<>());
        }
        return calls;
    }

    private void answer(RecipeStore store, Target target, List<Call<T, R>> calls) {
        try {
            update(store, target.key(), calls);
        } catch (Throwable e) {
            calls.forEach(it -> it.result().completeExceptionally(e));
        } finally {
            startNext(store, target);
        }
    }

    /// Completes the calls, unless the last one runs out of time or this thread is interrupted.
    private void update(RecipeStore store, String key, List<Call<T, R>> all) {
        Deadline last = all.getLast().deadline();
        Supplier<Store> view = () -> store.forUpdate(last);
        for (long pause = FIRST_PAUSE_NANOS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS)) {
            List<Call<T, R>> calls = all.stream().filter(Call::join).toList();
            if (calls.isEmpty()) {
                return;
            }
            Optional<List<R>> results =
                    attempt.make(view, key, calls.stream().map(Call::argument).toList());
            if (results.isPresent()) {
                for (int i = 0; i < calls.size(); i++) {
                    calls.get(i).result().complete(results.get().get(i));
                }
                return;
            }
            calls.forEach(it -> it.isSent().set(false));
            long nanos = ThreadLocalRandom.current().nextLong(pause);
            if (nanos >= last.leftNanos()) {
                return;
            }
            try {
                last.clocks().sleep(nanos);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }
}
