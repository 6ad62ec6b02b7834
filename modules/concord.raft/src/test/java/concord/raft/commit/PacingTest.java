package concord.raft.commit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

class PacingTest {

    private long nanos;
    private int yields;

    /// @param micros the duration of each yield, by its number
    /// @param returning the callers that return during each yield
    private Duration delay(int callers, IntUnaryOperator micros, int returning) {
        nanos = 0;
        yields = 0;
        int wanted = Pacing.wanted(callers);
        new Pacing(() -> nanos, () -> nanos += 1_000L * micros.applyAsInt(yields++))
                .hold(wanted, () -> yields * returning < wanted);
        return Duration.ofNanos(nanos);
    }

    @Test
    void anIdleProcessorCostsMicroseconds() {
        assertEquals(Duration.ofNanos(4_000), delay(1_000, _ -> 1, 0));
    }

    @Test
    void aBusyProcessorDelaysTheRoundUntilItsCallersAreBack() {
        assertEquals(Duration.ofMillis(5), delay(100, _ -> 1_000, 20));
    }

    @Test
    void aFewCallersAreNeverDelayed() {
        assertEquals(Duration.ZERO, delay(7, _ -> 1_000, 0));
    }

    @Test
    void aLargeRoundDoesNotWaitForAll() {
        assertEquals(Duration.ofMillis(3), delay(10_000, _ -> 1_000, 100));
    }

    @Test
    void callersThatDoNotReturnCostALimitedTime() {
        assertEquals(Duration.ofMillis(2), delay(10, _ -> 1_000, 0));
        assertEquals(Duration.ofMillis(20), delay(10_000, _ -> 1_000, 0));
    }

    @Test
    void ignoredYieldsDoNotEndTheDelay() {
        assertEquals(Duration.ofMillis(20), delay(1_000, it -> it % 4 == 0 ? 1_000 : 0, 0));
    }
}
