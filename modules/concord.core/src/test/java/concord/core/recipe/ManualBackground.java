package concord.core.recipe;

import concord.core.Store;
import concord.core.facade.StoreFacade;
import concord.core.hold.Background;
import concord.core.request.Context;
import concord.core.request.Request;
import java.time.Duration;
import java.util.Comparator;
import java.util.Queue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;

/// Clocks that only a test moves. The thread that moves them runs the tasks that become due, and a
/// pause moves them instead of waiting.
final class ManualBackground implements Background {

    private record Timed(long atNanos, FutureTask<?> task) {}

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong steppedMillis = new AtomicLong();
    private final Queue<Timed> timed =
            new PriorityBlockingQueue<>(16, Comparator.comparingLong(Timed::atNanos));

    /// Returns a view of a store whose recipes have this time.
    Store on(Store real) {
        return on(real, (_, _) -> {});
    }

    /// Like [#on(Store)], and shows each request to the test first. It must refuse the watch of a
    /// holder, which would block the thread that moves the clocks.
    Store on(Store real, BiConsumer<Request<?>, Context> before) {
        Store view = Intercepted.store(real, before);
        ((StoreFacade) view).handler().attachments().get(Background.class, () -> this);
        return view;
    }

    /// Moves both clocks, and runs each task at its time.
    void advance(Duration time) {
        long end = nanos.get() + time.toNanos();
        for (Timed next = timed.peek(); next != null && next.atNanos <= end; next = timed.peek()) {
            timed.remove(next);
            nanos.accumulateAndGet(next.atNanos, Math::max);
            next.task.run();
        }
        nanos.accumulateAndGet(end, Math::max);
    }

    /// Moves only the wall clock.
    void step(Duration time) {
        steppedMillis.addAndGet(time.toMillis());
    }

    Duration elapsed() {
        return Duration.ofNanos(nanos.get());
    }

    @Override
    public long nanoTime() {
        return nanos.get();
    }

    @Override
    public long wallMillis() {
        return elapsed().toMillis() + steppedMillis.get();
    }

    @Override
    public void sleep(long pauseNanos) {
        advance(Duration.ofNanos(pauseNanos));
    }

    @Override
    public void now(Runnable task) {
        task.run();
    }

    @Override
    public Future<?> after(long delayNanos, Runnable task) {
        var future = new FutureTask<>(task, true);
        timed.add(new Timed(nanos.get() + delayNanos, future));
        return future;
    }

    @Override
    public Runnable prepare(String name, Runnable task) {
        return Background.threads(name).unstarted(task)::start;
    }

    @Override
    public void close() {}
}
