package concord.telemetry.tracing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EpochOffsetTest {

    private final Random random = new Random(1);
    private long monotonic;
    private long actual = 1_000_000_000;
    private long longestPause;
    private final EpochOffset offset =
            new EpochOffset(() -> Instant.EPOCH.plusNanos(actual + read()), this::read);

    private long read() {
        monotonic += random.nextLong(longestPause + 1);
        return monotonic;
    }

    @Test
    void pausesNeverMoveASpanBeforeAnEarlierOne() {
        longestPause = 10_000_000;
        long last = offset.nanos();
        for (int i = 0; i < 1000; i++) {
            long next = offset.nanos();
            assertTrue(last <= next && next <= actual, last + ", then " + next);
            last = next;
        }
    }

    @Test
    void followsAWallClockThatIsSetForwardOrBack() {
        for (long step : new long[] {0, 5_000_000, -9_000_000}) {
            actual += step;
            assertEquals(actual, offset.nanos());
        }
    }
}
