package concord.simulation.kernel;

import java.util.Objects;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs every thread of a simulation on one real thread, in virtual time and in an order that the
/// seed decides. A thread runs until it blocks or is preempted, and that takes no time.
public final class Scheduler {

    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    static @Nullable Scheduler current;

    private final PriorityQueue<Event> events = new PriorityQueue<>();
    private final Monitors monitors = new Monitors();
    private final long seed;
    private final SplittableRandom random;
    private final long jitterNanos;
    private final Consumer<Throwable> uncaught;
    final Thread carrier = Thread.currentThread();

    private @Nullable Task running;
    private long now;
    private long scheduled;
    private long steps;
    private long drawsInStep;
    private long trace;
    private int tasks;
    private boolean isOver;

    /// @param jitterNanos the longest delay between waking a thread and running it
    /// @param uncaught gets each exception that ends a thread
    public Scheduler(long seed, long jitterNanos, Consumer<Throwable> uncaught) {
        this.seed = mix(seed);
        this.random = new SplittableRandom(this.seed);
        this.jitterNanos = jitterNanos;
        this.uncaught = uncaught;
    }

    /// The scheduler of the simulation in progress.
    public static Scheduler get() {
        return Objects.requireNonNull(current, "no simulation is running");
    }

    /// Whether the caller is part of a simulation, and not one of the JVM's own threads.
    public static boolean isSimulated() {
        Scheduler scheduler = current;
        return scheduler != null
                && (Thread.currentThread().isVirtual()
                        || Thread.currentThread().equals(scheduler.carrier));
    }

    /// Runs a thread, and all that it starts, until [#stop] is called.
    public void run(Runnable main) {
        use(this);
        try {
            spawn(new SimulatedProcess("", 0), main);
            while (!isOver) {
                Event next = events.remove();
                Runnable action = next.action;
                if (action != null) {
                    now = next.time;
                    step(next.task, action);
                    monitors.wakeSuccessors();
                }
            }
        } finally {
            isOver = true;
            events.clear();
            use(null);
        }
    }

    private static void use(@Nullable Scheduler scheduler) {
        current = scheduler;
    }

    /// Ends the simulation when the current thread next blocks. All threads are abandoned.
    public void stop() {
        isOver = true;
    }

    private void step(@Nullable Task task, Runnable action) {
        if (task == null) {
            action.run();
        } else if (task.process.pausedUntil > now) {
            wake(task, action, task.process.pausedUntil - now);
        } else if (task.process.isAlive()) {
            steps++;
            drawsInStep = 0;
            trace(now * 31 + task.number);
            running = task;
            action.run();
            monitors.afterStep(task);
            running = null;
        }
    }

    void wake(Task task, Runnable resume, long delayNanos) {
        if (!isOver && task.process.isAlive()) {
            events.add(
                    new Event(now + delayNanos + 1 + draw(jitterNanos), ++scheduled, task, resume));
        }
    }

    /// Runs an action later, outside all threads. It must not block.
    public Future<?> after(long nanos, Runnable action) {
        Event event =
                new Event(
                        now + Math.clamp(nanos, 0, Long.MAX_VALUE / 4), ++scheduled, null, action);
        events.add(event);
        return event;
    }

    /// Starts a virtual thread in a process.
    public void spawn(SimulatedProcess process, Runnable body) {
        newTask(process, null, "", body).twin.start();
    }

    Task newTask(
            SimulatedProcess process,
            @Nullable Thread shell,
            @Nullable String name,
            Runnable body) {
        return new Task(this, ++tasks, process, shell, name, body);
    }

    void died(Throwable cause) {
        uncaught.accept(cause);
    }

    /// Keeps the current thread off the processor, even if it is interrupted.
    @SuppressWarnings("ThreadPriorityCheck") // this class is the scheduler that a yield returns to
    public void stall(long nanos) {
        Task task = Objects.requireNonNull(running);
        task.stallNanos = nanos;
        Thread.yield();
        task.stallNanos = 0;
    }

    @Nullable Task running() {
        return running;
    }

    /// The thread that has the processor.
    Thread thread() {
        return running == null ? carrier : running.twin;
    }

    /// The process of the current thread.
    public SimulatedProcess process() {
        return Objects.requireNonNull(running).process;
    }

    /// The true time, in nanoseconds since the simulation began.
    public long now() {
        return now;
    }

    /// A hash of which thread ran when, and of all that was given to [#trace(long)].
    public long trace() {
        return trace;
    }

    /// Adds a value to the trace.
    public void trace(long value) {
        trace = mix(trace + value);
    }

    /// A random number below a bound, for the simulator's own decisions.
    public long draw(long bound) {
        return random.nextLong(bound);
    }

    /// A random number for the program. An extra draw cannot shift those of later steps.
    long programRandom() {
        return mix(seed + ((steps << 20) + ++drawsInStep) * GOLDEN_GAMMA);
    }

    /// Scrambles the bits of a number.
    public static long mix(long value) {
        return new SplittableRandom(value).nextLong();
    }

    /// The JDK only ever cancels the future of a timer.
    private static final class Event extends CompletableFuture<Void> implements Comparable<Event> {
        final long time;
        final long number;
        final @Nullable Task task;
        @Nullable Runnable action;

        Event(long time, long number, @Nullable Task task, Runnable action) {
            this.time = time;
            this.number = number;
            this.task = task;
            this.action = action;
        }

        @Override
        public int compareTo(Event other) {
            return time == other.time
                    ? Long.compare(number, other.number)
                    : Long.compare(time, other.time);
        }

        @Override
        public boolean cancel(boolean mayInterrupt) {
            action = null;
            return true;
        }
    }
}
