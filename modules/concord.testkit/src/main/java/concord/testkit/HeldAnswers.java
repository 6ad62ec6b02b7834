package concord.testkit;

import concord.core.Store;
import concord.core.Value;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/// Blocks the thread that completes futures until closed, so that a test can attach callbacks to
/// futures that are certain to be incomplete.
final class HeldAnswers implements AutoCloseable {

    private final CountDownLatch released;

    private HeldAnswers(CountDownLatch released) {
        this.released = released;
    }

    /// Blocks a store's completions, using a write to a dedicated key.
    static HeldAnswers of(Store store) throws InterruptedException {
        while (true) {
            CountDownLatch released = new CountDownLatch(1);
            CompletableFuture<Thread> ranOn = new CompletableFuture<>();
            Thread caller =
                    Thread.startVirtualThread(() -> {
                        var unused =
                                store.async()
                                        .put("held", Value.of("answer"))
                                        .thenRun(() -> hold(ranOn, released));
                    });
            if (!ranOn.join().equals(caller)) {
                return new HeldAnswers(released);
            }
            // The future was already complete, so the caller ran the action: retry.
            released.countDown();
            caller.join();
        }
    }

    private static void hold(CompletableFuture<Thread> ranOn, CountDownLatch released) {
        ranOn.complete(Thread.currentThread());
        try {
            released.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        released.countDown();
    }
}
