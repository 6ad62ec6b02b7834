package concord.raft.wire;

import concord.core.log.QueuedLogger;
import concord.core.spi.Surroundings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The one thread that serves all of a member's connections to the others. It starts with its first
/// task.
///
/// Replication and read rounds run on it too, so that a message is handled where it arrives, and
/// their state needs no lock. Its tasks must not block, and must not run an application's code.
public final class NetworkLoop implements Executor, AutoCloseable {

    /// The most that one connection reads or writes before timers and other connections have their
    /// turn.
    static final int TURN_BYTES = 128 << 10;

    private static final int TURN_TASKS = 256;
    private static final int CLOSE_MILLIS = 5_000;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final System.Logger LOG = QueuedLogger.named("concord.raft");

    /// The owner of a registered channel.
    interface Selectable {

        /// Called when the channel is ready for what its key waits for.
        void selected(SelectionKey key);

        /// Closes the channel at once.
        void end(String why);
    }

    private final ThreadPoolExecutor helpers =
            new ThreadPoolExecutor(
                    0,
                    Integer.MAX_VALUE,
                    1,
                    TimeUnit.SECONDS,
                    new SynchronousQueue<>(),
                    Thread.ofPlatform().daemon().name("concord-peer").factory(),
                    new ThreadPoolExecutor.DiscardPolicy());
    private final LongSupplier clock;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isAsleep = new AtomicBoolean();

    // The monitor guards no field. It lets these be written by one thread at a time.
    private volatile @Nullable Selector selector;
    private volatile @Nullable Thread thread;
    private volatile boolean isClosed;

    // Confined to the thread.
    private final Queue<Timer> timers = new PriorityQueue<>();
    private @Nullable ByteBuffer buffer;

    /// Needs no thread or descriptor yet. Its clock is the real one, whatever the member's is,
    /// because it ends waits for real sockets.
    public NetworkLoop() {
        this(Surroundings.REAL::nanoTime);
    }

    /// A loop that notices a jump of its clock with its next task.
    NetworkLoop(LongSupplier clock) {
        this.clock = clock;
    }

    /// The time of the timers and of all connections. Any thread may ask.
    public long nanoTime() {
        return clock.getAsLong();
    }

    /// The threads for work that may block. They drop a task once the member is closed.
    public Executor helpers() {
        return helpers;
    }

    /// Runs a task after the current one, or drops it if the member is closed.
    @Override
    public void execute(Runnable task) {
        if (isClosed) {
            return;
        }
        if (selector == null) {
            start();
        }
        tasks.add(task);
        if (isAsleep.get() && isAsleep.compareAndSet(true, false)) {
            Objects.requireNonNull(selector).wakeup();
        }
    }

    private synchronized void start() {
        if (selector == null && !isClosed) {
            try {
                selector = Selector.open();
            } catch (IOException e) {
                throw new UncheckedIOException("cannot open a selector for the other members", e);
            }
            Thread created = Thread.ofPlatform().daemon().name("concord-net").unstarted(this::run);
            thread = created;
            created.start();
        }
    }

    /// Runs a task later, up to a millisecond late, or drops it if the member is closed by then.
    ///
    /// @return cancels the task
    public Runnable schedule(Runnable task, long nanos) {
        return add(new Timer(task, nanoTime() + nanos));
    }

    /// Runs a round after a delay, and then again and again. A round that fails is repeated too,
    /// and that needs no heap.
    ///
    /// @param round returns the nanoseconds until the next round, or a negative number to end
    public void repeat(LongSupplier round, long nanos) {
        Timer timer = new Timer(null, nanoTime() + nanos);
        timer.task =
                () -> {
                    long delay = RETRY_NANOS;
                    try {
                        delay = round.getAsLong();
                    } finally {
                        if (delay >= 0) {
                            timer.dueNanos = nanoTime() + delay;
                            timers.add(timer);
                        }
                    }
                };
        add(timer);
    }

    private Timer add(Timer timer) {
        if (Thread.currentThread().equals(thread)) {
            timers.add(timer);
        } else {
            execute(() -> timers.add(timer));
        }
        return timer;
    }

    /// Called on the thread.
    SelectionKey register(SelectableChannel channel, int operations, Selectable owner)
            throws IOException {
        return channel.configureBlocking(false)
                .register(Objects.requireNonNull(selector), operations, owner);
    }

    /// The empty buffer into which all connections read, on the thread.
    ByteBuffer buffer() {
        if (buffer == null) {
            buffer = ByteBuffer.allocateDirect(TURN_BYTES);
        }
        return buffer.clear();
    }

    private void run() {
        Consumer<SelectionKey> selected = this::selected;
        try (Selector open = Objects.requireNonNull(selector)) {
            while (!isClosed || !tasks.isEmpty()) {
                try {
                    turn(open, selected);
                } catch (Throwable e) {
                    report(e);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            }
            for (SelectionKey key : List.copyOf(open.keys())) {
                ((Selectable) key.attachment()).end("this member is closed");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void turn(Selector open, Consumer<SelectionKey> selected) throws IOException {
        Thread.interrupted(); // an application's interrupt would end every wait at once
        long millis = runTimers();
        isAsleep.set(true);
        if (tasks.isEmpty() && !isClosed) {
            open.select(selected, millis);
        } else {
            open.selectNow(selected);
        }
        isAsleep.set(false);
        runTasks();
    }

    private void selected(SelectionKey key) {
        isAsleep.set(false);
        Selectable owner = (Selectable) key.attachment();
        try {
            if (key.isValid()) {
                owner.selected(key);
            }
        } catch (Throwable e) {
            owner.end("this member could not handle a message");
            report(e);
        }
    }

    private void runTasks() {
        for (int i = 0; i < TURN_TASKS; i++) {
            Runnable task = tasks.poll();
            if (task == null) {
                return;
            }
            runSafely(task);
        }
    }

    /// @return the milliseconds until the next timer is due, or 0 if there is none
    private long runTimers() {
        long now = nanoTime();
        for (Timer next = timers.peek(); next != null; next = timers.peek()) {
            Runnable task = next.task;
            if (task != null && next.dueNanos - now > 0) {
                return Math.max(1, Math.ceilDiv(next.dueNanos - nanoTime(), 1_000_000));
            }
            timers.remove();
            if (task != null) {
                runSafely(task);
            }
        }
        return 0;
    }

    /// One faulty task, or a moment without heap, must not cut the member off.
    private static void runSafely(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            report(e);
        }
    }

    private static void report(Throwable failure) {
        try {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "a task of the network thread has failed",
                    failure);
        } catch (OutOfMemoryError e) {
            // The thread must go on.
        }
    }

    /// Runs the queued tasks, closes all channels and ends the thread. The helpers end first, since
    /// they reply through it.
    @Override
    public void close() {
        helpers.shutdown();
        boolean wasInterrupted = Thread.interrupted();
        try {
            helpers.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            wasInterrupted = true;
        }
        try {
            if (end()) {
                Objects.requireNonNull(thread).join(CLOSE_MILLIS);
            }
        } catch (InterruptedException e) {
            wasInterrupted = true;
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// @return whether the thread was ever started
    private synchronized boolean end() {
        Selector open = selector;
        if (open != null && !isClosed) {
            isClosed = true;
            open.wakeup();
        }
        isClosed = true;
        return open != null;
    }

    /// Running it cancels it.
    private static final class Timer implements Comparable<Timer>, Runnable {
        long dueNanos;
        volatile @Nullable Runnable task;

        Timer(@Nullable Runnable task, long dueNanos) {
            this.task = task;
            this.dueNanos = dueNanos;
        }

        @Override
        public int compareTo(Timer other) {
            return Long.signum(dueNanos - other.dueNanos);
        }

        @Override
        public void run() {
            task = null;
        }
    }
}
