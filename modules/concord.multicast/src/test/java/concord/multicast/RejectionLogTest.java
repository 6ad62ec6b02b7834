package concord.multicast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Rejections are summarized once a minute, at the highest level among them.
class RejectionLogTest {

    private final HandClock clock = new HandClock();
    private final RecordedLog log = new RecordedLog();
    private final RejectionLog refusals = new RejectionLog(log, clock::nanoTime);

    @Test
    void theFirstRejectionIsLoggedAtOnceAndTheNextAMinuteLater() {
        refusals.count(Verdict.FORGED);
        refusals.report();
        assertEquals(1, log.lines().size());

        for (int second = 0; second < 59; second++) {
            clock.pass(Duration.ofSeconds(1));
            refusals.count(Verdict.FORGED);
            refusals.count(Verdict.MALFORMED);
            refusals.report();
        }
        assertEquals(1, log.lines().size());

        clock.pass(Duration.ofSeconds(1));
        refusals.report();
        assertEquals(2, log.lines().size());
        String line = log.lines().get(1);
        assertTrue(line.startsWith("WARNING multicast announcements refused: 59 malformed"), line);
        assertTrue(line.contains("; 59 with a wrong signature: is cluster.secret the same"), line);
    }

    @Test
    void harmlessRejectionsAreLoggedAtDebugLevel() {
        refusals.count(Verdict.OTHER_CLUSTER);
        refusals.count(Verdict.REPLAYED);
        refusals.report();
        assertEquals(
                List.of(
                        "DEBUG multicast announcements refused: 1 from other clusters; 1 already"
                                + " received"),
                log.lines());
    }

    @Test
    void anAcceptedAnnouncementIsNotLogged() {
        refusals.count(Verdict.ACCEPTED);
        refusals.count(Verdict.OWN);
        refusals.report();
        assertEquals(List.of(), log.lines());
    }
}
