package concord.bench;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/// A bounded window of one thread's calls in progress.
///
/// Waits only for the oldest, since a log answers in order. Joining instead of attaching callbacks
/// keeps the load program out of the target's threads and makes every failure surface.
final class Window {
    private final int limit;
    private final Queue<CompletableFuture<?>> underWay;

    Window(int limit) {
        this.limit = limit;
        this.underWay = new ArrayDeque<>(limit);
    }

    /// Makes calls numbered from 0, up to 1000 at a time, and waits for all of them.
    static void pipeline(int count, IntFunction<CompletableFuture<?>> call) {
        var window = new Window(1_000);
        for (int i = 0; i < count; i++) {
            window.awaitRoom();
            window.add(call.apply(i));
        }
        window.awaitAll();
    }

    void awaitRoom() {
        if (underWay.size() == limit) {
            underWay.remove().join();
        }
    }

    void add(CompletableFuture<?> call) {
        underWay.add(call);
    }

    void awaitAll() {
        underWay.forEach(CompletableFuture::join);
        underWay.clear();
    }
}
