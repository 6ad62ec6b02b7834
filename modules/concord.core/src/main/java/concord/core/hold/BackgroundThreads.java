package concord.core.hold;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import concord.core.request.OwnThreads;
import concord.core.spi.Surroundings;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// A thread pool, a timer and a standby thread, on the system's clocks. They end when they are
/// idle.
///
/// They are platform threads. Virtual threads are not preempted, so an application that computes on
/// all carriers would keep its own locks from being renewed, and would not learn of their loss.
final class BackgroundThreads implements Background {

    /// Serves the stores behind which there is no member and no client.
    static final Background OF_TEST_DOUBLES = new BackgroundThreads();

    private static final long IDLE_SECONDS = 60;

    /// The pause before another attempt to start a thread, after the system has refused one.
    private static final long NO_THREAD_NANOS = 100_000_000;

    /// Also the interval at which the timer wakes while it has tasks, so it cannot be tiny.
    private static final long CLOSED_IDLE_MILLIS = 10;

    private final OwnThreads threads = new OwnThreads();

    /// Has no limit of its own, because only the lanes of the recipes give it tasks.
    private final ThreadPoolExecutor workers =
            new ThreadPoolExecutor(
                    0,
                    Integer.MAX_VALUE,
                    IDLE_SECONDS,
                    SECONDS,
                    new SynchronousQueue<>(),
                    threads.of(Background.threads("concord-keep").factory()));

    /// Runs the prepared tasks whose threads are refused. The timer cannot, since they may block.
    private final ScheduledThreadPoolExecutor standby =
            scheduler(Background.threads("concord-keep-standby").factory());

    private final ScheduledThreadPoolExecutor timer = scheduler(this::timerThread);

    private ScheduledThreadPoolExecutor scheduler(ThreadFactory factory) {
        var scheduler = new ScheduledThreadPoolExecutor(1, threads.of(factory));
        scheduler.setRemoveOnCancelPolicy(true);
        scheduler.setKeepAliveTime(IDLE_SECONDS, SECONDS);
        scheduler.allowCoreThreadTimeOut(true);
        return scheduler;
    }

    /// A task that is never due keeps the standby thread for as long as the timer's thread runs.
    private Thread timerThread(Runnable loop) {
        Future<?> reservation = standby.schedule(() -> {}, Long.MAX_VALUE, NANOSECONDS);
        return Background.threads("concord-keep-timer")
                .unstarted(() -> {
                    try {
                        loop.run();
                    } finally {
                        reservation.cancel(false);
                    }
                });
    }

    @Override
    public long nanoTime() {
        return Surroundings.REAL.nanoTime();
    }

    @Override
    public long wallMillis() {
        return Surroundings.REAL.wallClock().millis();
    }

    @Override
    public void sleep(long nanos) throws InterruptedException {
        NANOSECONDS.sleep(nanos);
    }

    @Override
    public void now(Runnable task) {
        workers.execute(task);
    }

    @Override
    public Future<?> after(long nanos, Runnable task) {
        return timer.schedule(() -> Background.runLogged(task), nanos, NANOSECONDS);
    }

    @Override
    public Runnable prepare(String name, Runnable task) {
        return new Urgent(name, task, Thread.currentThread().getContextClassLoader())::start;
    }

    /// A task that runs once, on its own thread or else on the standby thread. Any thread may call.
    private final class Urgent implements Runnable {

        private final String name;
        private final Runnable task;
        private final @Nullable ClassLoader loader;
        private final AtomicBoolean isDue = new AtomicBoolean(true);

        Urgent(String name, Runnable task, @Nullable ClassLoader loader) {
            this.name = name;
            this.task = task;
            this.loader = loader;
        }

        void start() {
            if (!tryStart()) {
                standby.execute(this);
                retry();
            }
        }

        private boolean tryStart() {
            try {
                Background.threads(name).start(this);
                return true;
            } catch (OutOfMemoryError noThread) {
                return false;
            }
        }

        /// Keeps asking for a thread, because an earlier task may block the standby thread.
        private void retry() {
            Runnable attempt =
                    () -> {
                        if (isDue.get() && !tryStart()) {
                            retry();
                        }
                    };
            var _ = after(NO_THREAD_NANOS, attempt);
        }

        @Override
        public void run() {
            if (isDue.getAndSet(false)) {
                Thread.currentThread().setContextClassLoader(loader);
                Background.runLogged(task);
            }
        }
    }

    @Override
    public void close() {
        workers.setKeepAliveTime(CLOSED_IDLE_MILLIS, MILLISECONDS);
        timer.setKeepAliveTime(CLOSED_IDLE_MILLIS, MILLISECONDS);
        standby.setKeepAliveTime(CLOSED_IDLE_MILLIS, MILLISECONDS);
        if (timer.getQueue().isEmpty()) {
            standby.getQueue().clear(); // a timer whose thread was refused has left its task
            threads.awaitEnd();
        }
    }
}
