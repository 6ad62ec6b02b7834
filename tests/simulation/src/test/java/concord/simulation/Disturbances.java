package concord.simulation;

import concord.simulation.kernel.Scheduler;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/// Repeats small simulations while something real changes, and prints how many traces each has had.
/// It needs the JVM of a [Worker].
final class Disturbances {

    private static final int RUNS = 8;

    private static final Object LOCK = new Object();

    private static volatile boolean isAllocating = true;
    private static int sum;

    private Disturbances() {}

    static void main() {
        repeat("thread ids", Disturbances::orderThreads);
        repeat("compiled monitors", it -> contend(it, () -> lockTwice(it)));
        repeat("compiled exceptions", Disturbances::fail);
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    while (isAllocating) {
                        allocate();
                    }
                });
        repeat("cleaners", it -> contend(it, Disturbances::allocate));
        isAllocating = false;
    }

    private static void repeat(String name, Consumer<Scheduler> work) {
        long traces = LongStream.range(0, RUNS).map(_ -> trace(work)).distinct().count();
        System.out.println(name + ": " + traces);
    }

    private static long trace(Consumer<Scheduler> work) {
        Scheduler scheduler = new Scheduler(1, 100, Throwable::printStackTrace);
        scheduler.run(() -> {
            work.accept(scheduler);
            scheduler.stop();
        });
        return scheduler.trace();
    }

    private static void orderThreads(Scheduler scheduler) {
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            threads.add(Thread.ofVirtual().unstarted(() -> {}));
        }
        Set<Thread> set = new HashSet<>(threads);
        set.forEach(it -> scheduler.trace(threads.indexOf(it)));
    }

    /// Works often enough to be compiled, beside a thread that wants the lock.
    private static void contend(Scheduler scheduler, Runnable work) {
        Thread other =
                Thread.startVirtualThread(() -> {
                    while (!Thread.currentThread().isInterrupted()) {
                        synchronized (LOCK) {
                            sum++;
                        }
                        scheduler.stall(300);
                    }
                });
        for (int i = 0; i < 4_000; i++) {
            work.run();
            scheduler.stall(500);
        }
        other.interrupt();
        while (other.isAlive()) {
            scheduler.stall(500);
        }
    }

    /// A compiler may merge the two blocks, and the other thread is then not woken between them.
    private static void lockTwice(Scheduler scheduler) {
        synchronized (LOCK) {
            scheduler.stall(500);
        }
        synchronized (LOCK) {
            scheduler.stall(500);
        }
    }

    private static void fail(Scheduler scheduler) {
        for (int i = 0; i < 8_000; i++) {
            scheduler.trace(failure(new int[0]).length());
        }
    }

    private static String failure(int[] empty) {
        try {
            return String.valueOf(empty[0]);
        } catch (ArrayIndexOutOfBoundsException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static void allocate() {
        var _ = ByteBuffer.allocateDirect(1);
    }
}
