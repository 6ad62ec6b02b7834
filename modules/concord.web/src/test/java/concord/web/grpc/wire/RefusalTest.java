package concord.web.grpc.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.ConcordException;
import concord.core.WriteOutcome;
import io.grpc.Status;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RefusalTest {

    private final ConcordException noLeader = new ConcordException.Unavailable("né leader");

    @Test
    void aMessageThatStatesAnOutcomeComesWithTheLengthOfItsReason() {
        assertEquals(
                Map.of(
                        "concord-code",
                        "CLUSTER_UNAVAILABLE",
                        "concord-outcome",
                        "NOT_APPLIED",
                        "concord-reason-bytes",
                        "10"),
                Refusal.of(noLeader.withOutcome(WriteOutcome.NOT_APPLIED)).trailers());
    }

    @Test
    void onlyACallThatIsSafeToRepeatIsUnavailable() {
        ConcordException unsent = noLeader.withOutcome(WriteOutcome.NOT_APPLIED);
        assertEquals(noLeader, Refusal.toThrow(noLeader));
        assertEquals(unsent, Refusal.toThrow(unsent));
        var sent = (RefusalException) Refusal.toThrow(noLeader.withOutcome(WriteOutcome.UNKNOWN));
        assertEquals(Status.Code.DEADLINE_EXCEEDED, sent.refusal().status());
        assertEquals("CLUSTER_UNAVAILABLE", sent.refusal().trailers().get("concord-code"));
    }

    @Test
    void theWordsOfAMessageDecideNothing() {
        assertEquals(
                Map.of("concord-code", "CLUSTER_UNAVAILABLE", "concord-outcome", "UNKNOWN"),
                Refusal.of(new ConcordException.Unavailable("no; nothing was written")).trailers());
    }
}
