package concord.proto;

import static concord.core.ErrorCode.CLUSTER_UNAVAILABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.ConcordException;
import concord.core.ErrorCode;
import concord.core.WriteOutcome;
import org.junit.jupiter.api.Test;

class StatedOutcomeTest {

    @Test
    void everyFailureArrivesWithItsMessageAndOutcome() {
        for (ErrorCode code : ErrorCode.values()) {
            ConcordException plain = ConcordException.reported(code, "né; nothing was written", 7);
            assertArrives(plain);
            for (WriteOutcome outcome : WriteOutcome.values()) {
                assertArrives(plain.withOutcome(outcome));
            }
        }
    }

    private static void assertArrives(ConcordException sent) {
        ConcordException got =
                StatedOutcome.reported(
                        sent.code(),
                        sent.getMessage(),
                        7,
                        StatedOutcome.reasonBytes(sent).orElse(0),
                        sent.outcome().name());
        assertEquals(sent.toString(), got.toString());
        assertEquals(sent.outcome(), got.outcome());
    }

    @Test
    void anOutcomeOfALaterReleaseIsUnknown() {
        assertEquals(WriteOutcome.UNKNOWN, outcome("né leader; it is half done", "HALF"));
    }

    private static WriteOutcome outcome(String message, String name) {
        return StatedOutcome.reported(CLUSTER_UNAVAILABLE, message, 0, 10, name).outcome();
    }
}
