package concord.core.request;

import static concord.core.WriteOutcome.NOT_APPLIED;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import concord.core.ConcordException;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Completes the futures of one store's asynchronous calls, and so runs the application's
/// callbacks, away from every thread that the store needs.
///
/// One thread runs the completions in order. A callback may block, and even wait for a later
/// future. So a timer samples that thread, and while it is stalled, each further completion gets a
/// virtual thread of its own. New calls wait while too many completions are open.
public final class Callbacks implements Executor, AutoCloseable {

    /// The most completions that wait or run before new calls are held back.
    static final int MAX_OPEN = 8_192;

    private static final long SAMPLE_MILLIS = 10;

    /// The thread is stalled once this many samples in a row have found it in the same callback,
    /// which may compute or read from a socket.
    private static final int STALLED_SAMPLES = 50;

    /// A sample that finds the thread waiting in any callback counts as this many.
    private static final int WAITING_WEIGHT = 25;

    private static final ThreadLocal<Boolean> IS_IN_CALLBACK = ThreadLocal.withInitial(() -> false);

    /// The most completions that are handed over at once.
    private static final int MAX_GROUP = 256;

    /// Completions that are handed over together. Any thread can take the next one.
    private static final class Group {
        final int size;
        final IntConsumer completion;
        final AtomicInteger taken = new AtomicInteger();

        Group(int size, IntConsumer completion) {
            this.size = size;
            this.completion = completion;
        }

        /// Returns the number of the next completion, which is not below the size if none is left.
        int take() {
            return taken.getAndIncrement();
        }
    }

    /// The groups that may have completions left.
    private final Queue<Group> queue = new ConcurrentLinkedQueue<>();

    private final AtomicInteger open = new AtomicInteger();
    private final AtomicBoolean isDraining = new AtomicBoolean();
    private final AtomicBoolean isSampled = new AtomicBoolean();

    /// It guards no field, and exists for its condition.
    private final ReentrantLock lock = new ReentrantLock();

    private final Condition fewerOpen = lock.newCondition();
    private final Executor sampler =
            CompletableFuture.delayedExecutor(SAMPLE_MILLIS, MILLISECONDS, Runnable::run);

    /// It has a platform thread, because an application may occupy or pin all carriers.
    private final ThreadPoolExecutor drainer =
            new ThreadPoolExecutor(
                    0,
                    1,
                    1,
                    SECONDS,
                    new LinkedBlockingQueue<>(),
                    Thread.ofPlatform().daemon().name("concord-callback").factory());

    /// The one thread that runs completions in order.
    private volatile @Nullable Thread thread;

    /// The group that the one thread runs at present.
    private volatile @Nullable Group running;

    /// The group in which the one thread was last found stalled. The rest of it has been spread.
    private volatile @Nullable Group stalled;

    private volatile boolean isClosed;

    /// Creates the queue. It has a thread only while it has had work within the last second.
    public Callbacks() {}

    /// Runs a task that completes a future. Never blocks.
    @Override
    public void execute(Runnable completion) {
        add(new Group(1, only -> completion.run()));
    }

    /// Like [#execute] for each item, but without touching the items on the calling thread. A third
    /// thread that loads them into its cache would add a fifth to the CPU time of a put.
    public <T> void executeAll(List<T> items, Consumer<T> completion) {
        for (int from = 0; from < items.size(); from += MAX_GROUP) {
            int first = from;
            int size = Math.min(MAX_GROUP, items.size() - first);
            add(new Group(size, next -> completion.accept(items.get(first + next))));
        }
    }

    private void add(Group group) {
        open.addAndGet(group.size);
        queue.add(group);
        Group last = stalled;
        if (last != null && last.equals(running)) {
            spread();
        } else if (claim(isDraining)) {
            try {
                drainer.execute(this::drain);
            } catch (RejectedExecutionException | OutOfMemoryError closedOrOutOfThreads) {
                startSpare(this::drain);
            }
        }
    }

    private static boolean claim(AtomicBoolean flag) {
        return !flag.get() && flag.compareAndSet(false, true);
    }

    private void drain() {
        IS_IN_CALLBACK.set(true);
        do {
            thread = Thread.currentThread();
            for (Group group = queue.peek(); group != null; group = queue.peek()) {
                running = group;
                startSampling();
                int count = 0;
                for (int next = group.take(); next < group.size; next = group.take()) {
                    run(group, next);
                    Thread.interrupted(); // one callback's interrupt must not fail the next
                    count++;
                }
                queue.remove(group);
                ended(count);
            }
            running = null;
            isDraining.set(false);
        } while (!queue.isEmpty() && claim(isDraining));
    }

    private static void run(Group group, int number) {
        try {
            group.completion.accept(number);
        } catch (Throwable e) {
            Thread current = Thread.currentThread();
            current.getUncaughtExceptionHandler().uncaughtException(current, e);
        }
    }

    private void ended(int count) {
        if (open.getAndAdd(-count) >= MAX_OPEN || isClosed) {
            lock.lock();
            try {
                fewerOpen.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    private void startSampling() {
        if (claim(isSampled)) {
            sampler.execute(() -> sample(null, 0, 0));
        }
    }

    /// Counts samples and not time, so that a pause of the whole process is no stall.
    ///
    /// @param before the group that the previous sample found, and `takenBefore` its progress
    /// @param count the weight of the previous samples in a row that found no progress
    private void sample(@Nullable Group before, int takenBefore, int count) {
        Group now = running;
        if (now != null) {
            int taken = now.taken.get();
            boolean isSame = now.equals(before) && taken == takenBefore;
            int more = isWaiting() ? count + WAITING_WEIGHT : isSame ? count + 1 : 0;
            if (more < STALLED_SAMPLES) {
                sampler.execute(() -> sample(now, taken, more));
                return;
            }
        }
        stalled = now;
        if (now != null) {
            spread();
        }
        isSampled.set(false);
        if (!Objects.equals(running, now)) {
            startSampling();
        }
    }

    private boolean isWaiting() {
        return switch (Objects.requireNonNull(thread).getState()) {
            case BLOCKED, WAITING, TIMED_WAITING -> true;
            case NEW, RUNNABLE, TERMINATED -> false;
        };
    }

    /// Gives each queued completion a thread of its own.
    private void spread() {
        for (Group group = queue.poll(); group != null; group = queue.poll()) {
            for (int next = group.take(); next < group.size; next = group.take()) {
                spare(group, next);
            }
        }
    }

    private void spare(Group group, int number) {
        startSpare(() -> {
            IS_IN_CALLBACK.set(true);
            run(group, number);
            ended(1);
        });
    }

    private static void startSpare(Runnable task) {
        Thread.ofVirtual().name("concord-callback").start(task);
    }

    /// Holds a new call back while too many completions are open. A call from a callback passes,
    /// since it would wait for itself.
    ///
    /// @throws ConcordException.Overloaded if there is no room in time
    public void awaitRoom(long timeoutNanos) {
        try {
            if (open.get() >= MAX_OPEN
                    && !IS_IN_CALLBACK.get()
                    && !awaitFewerThan(MAX_OPEN, timeoutNanos)) {
                throw new ConcordException.Overloaded(
                                "the callbacks of "
                                        + MAX_OPEN
                                        + " earlier asynchronous calls have not returned: make them"
                                        + " faster, or make fewer calls")
                        .withOutcome(NOT_APPLIED);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConcordException.Unavailable(
                            "interrupted while waiting for earlier callbacks", e)
                    .withOutcome(NOT_APPLIED);
        }
    }

    private boolean awaitFewerThan(int limit, long timeoutNanos) throws InterruptedException {
        lock.lock();
        try {
            for (long left = timeoutNanos; open.get() >= limit; ) {
                if (left <= 0) {
                    return false;
                }
                left = fewerOpen.awaitNanos(left);
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /// Waits until every queued future is complete, and for at most a second more for callbacks
    /// that have not returned. A callback may call this.
    @Override
    public void close() {
        isClosed = true;
        drainer.shutdown();
        int own = IS_IN_CALLBACK.get() ? 1 : 0;
        try {
            boolean hadQueue;
            do {
                hadQueue = !queue.isEmpty();
            } while (!awaitFewerThan(own + 1, SECONDS.toNanos(1)) && hadQueue);
            Thread last = thread;
            if (last != null && open.get() == 0) {
                last.join(SECONDS.toMillis(1));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
