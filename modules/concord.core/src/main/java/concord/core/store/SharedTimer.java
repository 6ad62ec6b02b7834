package concord.core.store;

import concord.core.machine.Pending;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// One timer for all blocked callers.
///
/// A timed wait on a virtual thread schedules and cancels a timer task, which costs about as much
/// as the rest of a put. Callers therefore park without a limit first. The few that are still
/// parked when this timer fires continue with an ordinary timed wait, so timeouts stay exact.
public final class SharedTimer {

    /// The longest that [#await] waits.
    static final Duration PERIOD = Duration.ofMillis(100);

    private static final int SLOTS = 1 << 12;

    private final AtomicReferenceArray<@Nullable Thread> parked = new AtomicReferenceArray<>(SLOTS);
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Executor later =
            CompletableFuture.delayedExecutor(
                    PERIOD.toNanos(), TimeUnit.NANOSECONDS, Runnable::run);

    SharedTimer() {}

    /// Waits until the answer arrives, the thread is interrupted or the timer fires. Returns at
    /// once if another thread has the slot.
    void await(CompletableFuture<?> answer) {
        Thread thread = Thread.currentThread();
        int slot = (int) (thread.threadId() % SLOTS);
        if (answer.isDone() || !parked.compareAndSet(slot, null, thread)) {
            return;
        }
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            schedule();
        }
        if (answer instanceof Pending<?> write) {
            write.unparkWhenDone(thread); // without an allocation
        } else {
            var _ = answer.whenComplete((result, failure) -> LockSupport.unpark(thread));
        }
        while (!answer.isDone() && thread.equals(parked.get(slot)) && !thread.isInterrupted()) {
            LockSupport.park(this);
        }
        parked.compareAndSet(slot, thread, null);
    }

    private void schedule() {
        try {
            later.execute(this::fire);
        } catch (Throwable e) {
            fire(); // other callers rely on it
            throw e;
        }
    }

    private void fire() {
        scheduled.set(false); // first, so that a caller that the loop misses schedules the next run
        for (int slot = 0; slot < SLOTS; slot++) {
            if (parked.get(slot) != null) {
                LockSupport.unpark(parked.getAndSet(slot, null));
            }
        }
    }
}
