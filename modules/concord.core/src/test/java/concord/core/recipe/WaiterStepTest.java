package concord.core.recipe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.hold.QueueCopy.Turn;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The whole table of a waiter's decisions.
class WaiterStepTest {

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    # turn,  time is over, never blocked, blocked before
                    GRANTED, false,        ACQUIRE,       ACQUIRE
                    GRANTED, true,         ACQUIRE,       ACQUIRE
                    LOST,    false,        REJOIN,        REJOIN
                    LOST,    true,         REJOIN,        REJOIN
                    BLOCKED, false,        AWAIT_UPDATE,  AWAIT_UPDATE
                    BLOCKED, true,         GIVE_UP,       GIVE_UP
                    UNKNOWN, false,        AWAIT_UPDATE,  AWAIT_UPDATE
                    UNKNOWN, true,         LIST_ONCE,     GIVE_UP
                    """)
    void aWaiterGivesUpOnlyAfterItWasBlocked(
            Turn turn, boolean isOver, WaiterStep neverBlocked, WaiterStep blockedBefore) {
        assertEquals(neverBlocked, WaiterStep.of(turn, isOver, false));
        assertEquals(blockedBefore, WaiterStep.of(turn, isOver, true));
    }
}
