package concord.simulation.kernel;

import java.lang.ref.Cleaner;
import java.nio.file.Path;
import java.nio.file.spi.FileSystemProvider;
import java.time.Instant;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// What the JDK's threads, clocks and sources of randomness do in a simulation.
public final class JdkHooks {

    private static final long EPOCH_MILLIS = 1_800_000_000_000L;
    private static final long UPTIME_NANOS = 1_000_000_000_000L;

    /// The depth of class initializers. Each runs once in a JVM, and so must leave no trace in a
    /// run.
    private static int initializers;

    private static @Nullable FileSystemProvider disks;

    private JdkHooks() {}

    public static void enterInitializer() {
        initializers++;
    }

    public static void exitInitializer() {
        initializers--;
    }

    /// Whether the caller is a simulated thread that may be taken off the processor.
    public static boolean isPreemptible() {
        return initializers == 0 && isSimulated() && Scheduler.get().running() != null;
    }

    public static boolean isSimulated() {
        return Scheduler.isSimulated();
    }

    private static @Nullable Task task() {
        return isSimulated() ? Scheduler.get().running() : null;
    }

    public static long trueNanos() {
        return Scheduler.get().now();
    }

    private static long clock() {
        Task task = Scheduler.get().running();
        return task == null ? trueNanos() : task.process.clock(trueNanos());
    }

    public static long nanoTime() {
        if (!isSimulated()) {
            return System.nanoTime();
        }
        Task task = Scheduler.get().running();
        return initializers > 0
                ? 0
                : UPTIME_NANOS + clock() - (task == null ? 0 : task.process.suspendedNanos);
    }

    public static long currentTimeMillis() {
        if (!isSimulated()) {
            return System.currentTimeMillis();
        }
        Task task = Scheduler.get().running();
        return EPOCH_MILLIS
                + clock() / 1_000_000
                + (task == null ? 0 : task.process.wallOffsetMillis);
    }

    public static Instant instant() {
        return Instant.ofEpochMilli(currentTimeMillis());
    }

    public static long randomLong() {
        return initializers > 0 ? 0x1234_5678_9ABC_DEF1L : Scheduler.get().programRandom();
    }

    public static int randomBits(Random source, int bits) {
        return (int) (randomLong() >>> (Long.SIZE - bits));
    }

    public static void randomBytes(Random source, byte[] bytes) {
        new SplittableRandom(randomLong()).nextBytes(bytes);
    }

    public static Thread currentThread() {
        Task task = task();
        return task == null ? Thread.currentThread() : task.shell;
    }

    /// The real ids depend on earlier seeds. The program asks only for that of the current thread.
    public static long threadId(Thread current) {
        return Objects.requireNonNull(task()).number;
    }

    public static @Nullable Thread twin(@Nullable Thread thread) {
        return thread != null && hasTwin(thread) ? Internals.twin(thread) : thread;
    }

    public static boolean hasTwin(Thread thread) {
        return isSimulated() && Internals.twin(thread) != null;
    }

    public static void interrupt(Thread shell) {
        Objects.requireNonNull(Internals.twin(shell)).interrupt();
    }

    public static void start(Thread shell) {
        if (hasTwin(shell)) {
            throw new IllegalThreadStateException();
        }
        Scheduler scheduler = Scheduler.get();
        boolean isInterrupted = shell.isInterrupted();
        Thread twin = scheduler.newTask(scheduler.process(), shell, shell.getName(), shell).twin;
        Internals.setTwin(shell, twin);
        twin.start();
        if (isInterrupted) {
            twin.interrupt();
        }
    }

    public static Thread newVirtualThread(
            @Nullable Executor unused, @Nullable String name, int characteristics, Runnable body) {
        return Scheduler.get().newTask(Scheduler.get().process(), null, name, body).twin;
    }

    public static Future<?> schedule(Thread sleeper, Runnable wake, long delay, TimeUnit unit) {
        return Scheduler.get().after(unit.toNanos(delay), wake);
    }

    /// The common pool would be shared by all processes.
    public static void execute(Executor commonPool, Runnable task) {
        Scheduler.get().spawn(Scheduler.get().process(), task);
    }

    /// Runs a task later, on a new thread of the caller's process.
    public static Future<?> later(long nanos, Runnable task) {
        Scheduler scheduler = Scheduler.get();
        SimulatedProcess process = scheduler.process();
        return scheduler.after(nanos, () -> scheduler.spawn(process, task));
    }

    public static void arrangeTimeout(CompletableFuture<?> future, long nanos, Runnable timeout) {
        Future<?> timer = later(nanos, timeout);
        var _ = future.whenComplete((_, _) -> timer.cancel(false));
    }

    public static Executor delayedExecutor(long delay, TimeUnit unit) {
        return delayedExecutor(delay, unit, Runnable::run);
    }

    public static Executor delayedExecutor(long delay, TimeUnit unit, Executor then) {
        return task -> {
            var _ = later(unit.toNanos(delay), () -> then.execute(task));
        };
    }

    /// A cleaner's real thread must not shut down a simulated executor.
    public static Cleaner.Cleanable register(Cleaner cleaner, Object watched, Runnable action) {
        return action::run;
    }

    /// Serves all paths below `/simulated`.
    public static void mount(FileSystemProvider provider) {
        disks = provider;
    }

    public static boolean isOnDisk(Path path) {
        return isSimulated() && path.toString().startsWith("/simulated");
    }

    public static FileSystemProvider disks() {
        return Objects.requireNonNull(disks);
    }
}
