package concord.core.facade;

import concord.core.Changes;
import concord.core.Watcher;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/// The publisher of changes that all stores use. Each subscriber's watch has started by the time
/// `subscribe` returns, so no later write is missed. A virtual thread per subscriber waits for
/// demand and then for changes.
public final class WatchPublisher implements Flow.Publisher<Changes> {

    private final Supplier<Watcher> watches;

    /// Creates a publisher that starts one watch per subscriber.
    public WatchPublisher(Supplier<Watcher> watches) {
        this.watches = watches;
    }

    @Override
    public void subscribe(Flow.Subscriber<? super Changes> subscriber) {
        new Run(subscriber, begin()).start();
    }

    /// Starts a watch. The supplier returns it, or rethrows the failure to start it.
    private Supplier<Watcher> begin() {
        try {
            Watcher watcher = watches.get();
            return () -> watcher;
        } catch (RuntimeException e) {
            return () -> {
                throw e;
            };
        }
    }

    private static final class Run implements Flow.Subscription {

        private static final int NO_DEMAND_MORE = Integer.MAX_VALUE;

        private final Flow.Subscriber<? super Changes> subscriber;
        private final Supplier<Watcher> watch;
        private final Semaphore demand = new Semaphore(0);
        private final AtomicBoolean cancelled = new AtomicBoolean();
        private final AtomicBoolean refused = new AtomicBoolean();
        private final Thread thread =
                Thread.ofVirtual().name("concord-publish").unstarted(this::run);

        Run(Flow.Subscriber<? super Changes> subscriber, Supplier<Watcher> watch) {
            this.subscriber = subscriber;
            this.watch = watch;
        }

        void start() {
            thread.start();
        }

        private void run() {
            try {
                subscriber.onSubscribe(this);
            } catch (Throwable e) {
                watch.get().close();
                throw e;
            }
            try (Watcher watcher = watch.get()) {
                while (!cancelled.get()) {
                    demand.acquire();
                    if (refused.get()) {
                        throw new IllegalArgumentException(
                                "the number of requested items must be positive");
                    }
                    if (!cancelled.get()) {
                        subscriber.onNext(watcher.next());
                    }
                }
            } catch (Throwable e) {
                if (!cancelled.get()) {
                    subscriber.onError(e);
                }
            }
        }

        @Override
        public void request(long count) {
            if (count <= 0) {
                refused.set(true);
                demand.release();
                return;
            }
            int room = NO_DEMAND_MORE - demand.availablePermits();
            demand.release((int) Math.min(count, room));
        }

        @Override
        public void cancel() {
            if (cancelled.compareAndSet(false, true) && Thread.currentThread() != thread) {
                thread.interrupt();
            }
        }
    }
}
