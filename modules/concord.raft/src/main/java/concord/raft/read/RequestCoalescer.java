package concord.raft.read;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Shares one request among concurrent callers, one round at a time. A caller that arrives during a
/// round waits for the next one, because its result must not predate its call.
///
/// @param <T> the result type
final class RequestCoalescer<T> {

    private final Supplier<CompletableFuture<T>> question;
    private @Nullable CompletableFuture<T> next;
    private boolean asking;

    /// @param question sends the request; its future must eventually complete
    RequestCoalescer(Supplier<CompletableFuture<T>> question) {
        this.question = question;
    }

    /// The result of a round that begins after this call.
    CompletableFuture<T> join() {
        CompletableFuture<T> joined;
        synchronized (this) {
            if (next == null) {
                next = new CompletableFuture<>();
            }
            joined = next;
            if (asking) {
                return joined;
            }
            asking = true;
        }
        ask();
        return joined;
    }

    private void ask() {
        CompletableFuture<T> current;
        synchronized (this) {
            if (next == null) {
                asking = false;
                return;
            }
            current = next;
            next = null;
        }
        var _ =
                question.get()
                        .whenComplete((answer, failure) -> {
                            // The next round need not wait for this round's continuations.
                            ask();
                            if (failure == null) {
                                current.complete(answer);
                            } else {
                                current.completeExceptionally(failure);
                            }
                        });
    }
}
