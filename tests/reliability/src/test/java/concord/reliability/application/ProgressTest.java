package concord.reliability.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.reliability.application.Progress.Meter;
import concord.reliability.application.Progress.Stall;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private final AtomicLong now = new AtomicLong();
    private final Progress progress = new Progress(now::get);
    private final Meter meter = progress.meter(Way.LIST, "work");

    private void step(Duration time) {
        meter.begin();
        now.addAndGet(time.toNanos());
        meter.succeeded();
    }

    @Test
    void theLongestStepCountsOnlyForItsOwnFault() {
        step(Progress.LIMIT.plusMillis(1));
        step(Duration.ZERO);
        assertTrue(progress.take().getFirst().isViolation());
        step(Progress.LIMIT);
        assertFalse(progress.take().getFirst().isViolation());
    }

    @Test
    void aStepThatHangsCountsWithItsAge() {
        step(Duration.ZERO);
        meter.begin();
        now.addAndGet(Duration.ofMinutes(1).toNanos());
        Stall stall = progress.take().getFirst();
        assertEquals(Duration.ofMinutes(1), stall.longest());
        assertTrue(stall.isViolation());
    }

    @Test
    void workThatDidNothingIsAViolation() {
        assertTrue(progress.take().getFirst().isViolation());
    }

    @Test
    void aFaultWaitsForAStepInProgressUntilItIsLate() {
        step(Duration.ZERO);
        meter.begin();
        long end = now.addAndGet(Progress.LIMIT.toNanos());
        assertFalse(progress.isPast(end, Progress.LIMIT));
        now.incrementAndGet();
        assertTrue(progress.isPast(end, Progress.LIMIT));
    }
}
