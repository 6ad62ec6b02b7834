package concord.raft.commit;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Delays the next round of many callers while the processors have other work.
///
/// A round between members costs dozens of thread switches, however few callers share it. On a
/// saturated machine, back-to-back rounds take the time that the callers need to return, so the
/// rounds stay small. A yield tells the two cases apart: it returns at once on a processor that has
/// nothing else to run. A machine with time to spare is therefore not slowed.
public final class Pacing {

    /// Yields to the operating system's scheduler. Use it on a platform thread only.
    @SuppressWarnings("ThreadPriorityCheck") // affects only the size of rounds
    public static final Pacing SYSTEM = new Pacing(System::nanoTime, Thread::yield);

    private static final int FEWEST_CALLERS = 8;

    /// So many callers make the cost of their round negligible.
    private static final int ENOUGH_CALLERS = 256;

    private static final long NANOS_PER_CALLER = 200_000;
    private static final long MAX_NANOS = 20_000_000;

    /// A shorter yield has let no other thread run.
    private static final long BUSY_NANOS = 20_000;

    /// The scheduler may ignore a yield, so a single short one does not show an idle processor.
    private static final int IDLE_YIELDS = 4;

    private final LongSupplier clock;
    private final Runnable yielding;

    Pacing(LongSupplier clock, Runnable yielding) {
        this.clock = clock;
        this.yielding = yielding;
    }

    /// The number of callers that the next round should wait for; 0 if they are too few.
    ///
    /// @param callers those of the last round, and those that were waiting when it ended
    public static int wanted(int callers) {
        return callers < FEWEST_CALLERS ? 0 : Math.min(callers, ENOUGH_CALLERS);
    }

    /// Yields until the round has begun, the processor is idle, or the time is up.
    ///
    /// @param isHeld false once the wanted callers have joined and begun the round
    public void hold(int wanted, BooleanSupplier isHeld) {
        long now = clock.getAsLong();
        long end = now + Math.min(wanted * NANOS_PER_CALLER, MAX_NANOS);
        int idle = 0;
        while (idle < IDLE_YIELDS && now - end < 0 && isHeld.getAsBoolean()) {
            long before = now;
            yielding.run();
            now = clock.getAsLong();
            idle = now - before < BUSY_NANOS ? idle + 1 : 0;
        }
    }
}
