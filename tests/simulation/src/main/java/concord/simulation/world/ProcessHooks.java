package concord.simulation.world;

import concord.simulation.kernel.JdkHooks;
import concord.simulation.kernel.Scheduler;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.RuntimeMXBean;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.apache.ratis.util.function.CheckedRunnable;

/// Keeps the simulated processes apart from each other, and from the JVM that they share.
public final class ProcessHooks {

    private ProcessHooks() {}

    public static void preempt(int site) {
        if (JdkHooks.isPreemptible() && !Scheduler.get().process().host().isEmpty()) {
            World.current().nemesis.mayPreempt(site);
        }
    }

    /// Lets time pass in a loop that waits for another thread without blocking.
    public static void spin() {
        Scheduler scheduler = Scheduler.get();
        AtomicLong lastTurn = scheduler.process().own("last turn", AtomicLong::new);
        AtomicLong turns = scheduler.process().own("turns", AtomicLong::new);
        if (lastTurn.getAndSet(scheduler.now()) != scheduler.now()) {
            turns.set(0);
        } else if (turns.incrementAndGet() > 100) {
            World.sleep(10);
        }
    }

    /// Returns the calling process' own value of a static field.
    public static Object own(Object shared, String field) {
        return JdkHooks.isPreemptible()
                ? Scheduler.get().process().own(field, () -> another(shared))
                : shared;
    }

    private static Object another(Object shared) {
        return switch (shared) {
            case AtomicLong _ -> new AtomicLong(1);
            case Map<?, ?> _ -> new ConcurrentHashMap<>();
            case Semaphore permits -> new Semaphore(permits.availablePermits());
            default -> construct(shared);
        };
    }

    /// Calls the only constructor of an object's class, with the fields of the same types.
    private static Object construct(Object like) {
        try {
            Constructor<?> constructor = like.getClass().getDeclaredConstructors()[0];
            List<Object> arguments = new ArrayList<>();
            for (java.lang.reflect.Field field : like.getClass().getDeclaredFields()) {
                if (List.of(constructor.getParameterTypes()).contains(field.getType())) {
                    field.setAccessible(true);
                    arguments.add(field.get(like));
                }
            }
            constructor.setAccessible(true);
            return constructor.newInstance(arguments.toArray());
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot make another " + like.getClass(), e);
        }
    }

    /// The time from which a member numbers its session. Some start before their clock is set.
    public static long startTime(long wallClockMillis) {
        return wallClockMillis - (Host.current().world.dice.oneIn(4) ? Nemesis.JUMP_MILLIS : 0);
    }

    /// The lock of a directory is not simulated.
    public static Properties properties() {
        return new Properties();
    }

    public static TimeoutExecutor timeouts() {
        return new TimeoutExecutor() {
            @Override
            public int getTaskCount() {
                return 0;
            }

            @Override
            @SuppressWarnings("unchecked") // a task throws nothing else that is checked
            public <T extends Throwable> void onTimeout(
                    TimeDuration delay, CheckedRunnable<T> task, Consumer<T> failed) {
                var _ =
                        JdkHooks.later(
                                delay.toLong(TimeUnit.NANOSECONDS),
                                () -> {
                                    try {
                                        task.run();
                                    } catch (Throwable e) {
                                        failed.accept((T) e);
                                    }
                                });
            }
        };
    }

    public static List<GarbageCollectorMXBean> getGarbageCollectorMXBeans() {
        return List.of();
    }

    /// Ratis writes this to its lock file, and the faults of a disk depend on the length of a file.
    public static String getName(RuntimeMXBean jvm) {
        return "1@simulated";
    }

    public static long freeMemory(Runtime runtime) {
        return runtime.totalMemory();
    }

    public static void addShutdownHook(Runtime runtime, Thread hook) {}
}
