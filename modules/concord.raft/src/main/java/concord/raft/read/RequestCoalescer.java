package concord.raft.read;

import concord.raft.commit.Pacing;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Shares one request among concurrent callers, one round at a time. A caller that arrives during a
/// round waits for the next one, because its result must not predate its call.
///
/// @param <T> the result type
final class RequestCoalescer<T> {

    private final Supplier<CompletableFuture<T>> question;
    private final Executor pacer;
    private @Nullable CompletableFuture<T> next;
    private boolean asking;

    /// The number of callers in the next round, and the number that it is held for.
    private int joined;

    private int wanted;

    /// @param question sends the request; its future must eventually complete
    /// @param pacer is occupied while [Pacing] holds a round
    RequestCoalescer(Supplier<CompletableFuture<T>> question, Executor pacer) {
        this.question = question;
        this.pacer = pacer;
    }

    /// The result of a round that begins after this call.
    CompletableFuture<T> join() {
        CompletableFuture<T> round;
        synchronized (this) {
            if (next == null) {
                next = new CompletableFuture<>();
            }
            round = next;
            if (++joined < wanted || asking) {
                return round;
            }
        }
        askIfDue();
        return round;
    }

    private void askIfDue() {
        CompletableFuture<T> current;
        int callers;
        synchronized (this) {
            if (next == null || asking || joined < wanted) {
                return;
            }
            current = next;
            callers = joined;
            next = null;
            joined = 0;
            wanted = 0;
            asking = true;
        }
        var unused =
                question.get()
                        .whenComplete((answer, failure) -> {
                            // The next round need not wait for this round's continuations.
                            ended(callers);
                            if (failure == null) {
                                current.complete(answer);
                            } else {
                                current.completeExceptionally(failure);
                            }
                        });
    }

    private void ended(int answered) {
        int heldFor;
        synchronized (this) {
            asking = false;
            wanted = Pacing.wanted(answered + joined);
            heldFor = wanted;
        }
        askIfDue();
        if (isHeld()) {
            pacer.execute(() -> {
                Pacing.SYSTEM.hold(heldFor, this::isHeld);
                release();
                askIfDue();
            });
        }
    }

    private synchronized boolean isHeld() {
        return wanted > 0;
    }

    private synchronized void release() {
        wanted = 0;
    }
}
