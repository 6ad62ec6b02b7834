package concord.reliability.application;

import concord.core.ConcordException;
import concord.reliability.application.Progress.Meter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;

/// The threads of one application. Each repeats one work, and [Progress] measures it.
final class Workers {

    /// Tries to make a step of a work.
    interface Attempt {
        /// Returns whether it has succeeded; if not, or if the store fails, it is repeated
        boolean run() throws InterruptedException;
    }

    /// Something that a thread does again and again.
    interface Action {
        void run() throws InterruptedException;
    }

    private static final Duration RETRY = Duration.ofMillis(50);
    private static final Duration STOP = Duration.ofSeconds(30);

    private final Way way;
    private final Shared shared;
    private final List<Thread> threads = new ArrayList<>();
    private final Deque<Runnable> closers = new ArrayDeque<>();
    private volatile boolean isStopped;

    Workers(Way way, Shared shared) {
        this.way = way;
        this.shared = shared;
    }

    /// Starts a work, which pauses before each step.
    void repeat(String work, Duration pause, Attempt attempt) {
        repeat(work, () -> Thread.sleep(pause), attempt);
    }

    /// Starts a work, which waits for something before each step.
    void repeat(String work, Action pause, Attempt attempt) {
        Meter meter = shared.progress.meter(way, work);
        start(
                work,
                () -> {
                    pause.run();
                    meter.begin();
                    while (!isStopped && !succeeds(attempt, meter)) {
                        Thread.sleep(RETRY);
                    }
                    meter.succeeded();
                });
    }

    private static boolean succeeds(Attempt attempt, Meter meter) throws InterruptedException {
        try {
            return attempt.run();
        } catch (ConcordException.Unavailable | ConcordException.Timeout e) {
            meter.failed(e);
            return false;
        }
    }

    /// Repeats an action without measuring it. No fault excuses an exception.
    void start(String work, Action action) {
        threads.add(
                Thread.ofPlatform()
                        .daemon()
                        .name(way + " " + work)
                        .start(() -> {
                            try {
                                while (!isStopped) {
                                    action.run();
                                }
                            } catch (InterruptedException | RuntimeException e) {
                                require(false, work + " has ended with " + e);
                            }
                        }));
    }

    /// Waits for a condition in this process.
    static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(RETRY);
        }
    }

    /// Reports a violation, unless the application is being stopped.
    void require(boolean holds, String otherwise) {
        if (!holds && !isStopped) {
            shared.anomaly(way + ": " + otherwise);
        }
    }

    /// Adds something to close after the threads have ended, before all that was added earlier.
    void onStop(Runnable close) {
        closers.push(close);
    }

    /// Interrupts all threads, waits for them, and closes what they have used.
    void stop() {
        isStopped = true;
        threads.forEach(Thread::interrupt);
        try {
            for (Thread thread : threads) {
                if (!thread.join(STOP)) {
                    shared.anomaly(thread.getName() + " ignores an interrupt");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        closers.forEach(Runnable::run);
    }
}
