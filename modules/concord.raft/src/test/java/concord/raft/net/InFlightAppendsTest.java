package concord.raft.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/// The timeout and window size for entries in flight to a follower.
final class InFlightAppendsTest {

    private final InFlightAppends inFlight = new InFlightAppends();

    private boolean isOverdueAfter(int seconds) {
        return inFlight.isOverdue(Duration.ofSeconds(seconds).toNanos());
    }

    @Test
    void aSmallOneIsLostAfterSeconds() {
        inFlight.add(1, 100, 0);
        assertFalse(isOverdueAfter(3));
        assertTrue(isOverdueAfter(4));
    }

    @Test
    void aLargeOneHasTheTimeThatASlowLinkTakes() {
        inFlight.add(1, 16 << 20, 0);
        assertFalse(isOverdueAfter(60));
        assertTrue(isOverdueAfter(70));
    }

    @Test
    void onlyUnacknowledgedEntriesNeedTransferTime() {
        inFlight.add(1, 16 << 20, 0);
        assertEquals(Duration.ofSeconds(64).toNanos(), inFlight.transferNanos());
        inFlight.update(1, 2);
        assertEquals(0, inFlight.transferNanos());
    }

    @Test
    void afterALargeOneNothingFollowsUntilItHasArrived() {
        inFlight.add(1, 100, 0);
        assertFalse(inFlight.isEnough());
        inFlight.add(2, 2 << 20, 0);
        assertTrue(inFlight.isEnough());
        inFlight.update(1, 3);
        assertTrue(inFlight.isEnough());
        inFlight.update(2, 3);
        assertTrue(inFlight.isEmpty());
        assertFalse(inFlight.isEnough());
    }

    @Test
    void aResentAppendIsInFlightOnce() {
        inFlight.add(1, 100, 0);
        inFlight.add(2, 2 << 20, 0);
        inFlight.update(0, 2);
        assertFalse(inFlight.isEnough());
        assertFalse(inFlight.isEmpty());
        inFlight.update(0, 1);
        assertTrue(inFlight.isEmpty());
    }

    @Test
    void aConnectionOnWhichItIsLostTwiceIsStuck() {
        long later = Duration.ofSeconds(4).toNanos();
        inFlight.add(1, 100, 0);
        assertFalse(inFlight.isStuck(later));
        inFlight.update(0, 1);
        inFlight.add(1, 100, later);
        assertFalse(inFlight.isStuck(later));
        assertTrue(inFlight.isStuck(2 * later));
        inFlight.clear();
        inFlight.add(1, 100, 0);
        assertFalse(inFlight.isStuck(later));
    }
}
