package concord.simulation.kernel;

import java.util.concurrent.locks.LockSupport;

/// Ends the JVM if a simulated thread spins, or blocks while it is pinned.
///
/// It runs on a real thread, and so must share no lock with the simulated ones. It is therefore in
/// the kernel, which needs no class loader, and has no lambda or joined string: the JDK links those
/// through tables whose locks would add a step to the schedule.
public final class Watchdog implements Runnable {

    private static final long STEP_LIMIT_NANOS = 30_000_000_000L;

    @Override
    public void run() {
        while (true) {
            Scheduler scheduler = Scheduler.current;
            long trace = scheduler == null ? 0 : scheduler.trace();
            LockSupport.parkNanos(STEP_LIMIT_NANOS);
            if (scheduler != null
                    && scheduler.equals(Scheduler.current)
                    && scheduler.trace() == trace) {
                System.err.println("A simulated thread has not given up the processor for 30 s:");
                for (StackTraceElement frame : scheduler.thread().getStackTrace()) {
                    System.err.println("    ".concat(frame.toString()));
                }
                Runtime.getRuntime().halt(1);
            }
        }
    }
}
