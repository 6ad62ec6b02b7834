package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.testkit.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class TurnsTest {

    @Test
    void theWaiterWithTheMostTimeLeftIsNext() throws Exception {
        Turns turns = new Turns();
        assertTrue(turns.take(Budget.of(System::nanoTime, Duration.ZERO)));
        List<Integer> order = new ArrayList<>();
        List<FutureTask<Boolean>> waiters = new ArrayList<>();
        for (int hours : List.of(1, 3, 2)) {
            var waiter =
                    new FutureTask<>(() -> {
                        boolean isTaken =
                                turns.take(Budget.of(System::nanoTime, Duration.ofHours(hours)));
                        order.add(hours);
                        turns.pass();
                        return isTaken;
                    });
            waiters.add(waiter);
            Thread thread = Thread.startVirtualThread(waiter);
            Await.until("it waits", () -> thread.getState() == Thread.State.TIMED_WAITING);
        }
        assertFalse(turns.take(Budget.of(System::nanoTime, Duration.ofMillis(1))));

        turns.pass();

        for (FutureTask<Boolean> waiter : waiters) {
            assertTrue(waiter.get());
        }
        assertEquals(List.of(3, 2, 1), order);
    }
}
