package concord.raft.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TimingTest implements Timing {

    private static final Duration SECOND = Duration.ofSeconds(1);

    /// The origin is arbitrary, so the clock may overflow.
    private long nanos = Long.MAX_VALUE - 1;

    private int attempts;

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public void sleep(Duration time) {
        nanos += time.toNanos();
    }

    @Test
    void aWaitEndsWithItsCondition() {
        assertTrue(await(SECOND, () -> ++attempts == 50));
    }

    @Test
    void anInterruptEndsAWaitAndStaysSet() {
        Thread.currentThread().interrupt();
        assertFalse(await(SECOND, () -> ++attempts == 2));
        assertTrue(Thread.interrupted());
    }

    @Test
    void theLastFailureIsThrownAtTheLimit() {
        var last =
                assertThrows(
                        ConcordException.Unavailable.class,
                        () -> retry(SECOND, Duration.ofMillis(400), this::fail));
        assertEquals("attempt 4", last.getMessage());
    }

    private String fail() {
        throw new ConcordException.Unavailable("attempt " + ++attempts);
    }
}
