package concord.core.store;

import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.command.Command;
import concord.core.machine.Pending;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharedTimerTest {

    private final SharedTimer timer = new SharedTimer();

    private void awaitUnanswered() {
        timer.await(new Pending<>(new Command.Tick(0), reply -> reply, null));
    }

    @Test
    void everyUnansweredWriterIsReleasedEvenWithMoreWritersThanSlots() throws Exception {
        Runnable writer =
                () -> {
                    for (int i = 0; i < 3; i++) {
                        awaitUnanswered();
                    }
                };
        List<Thread> writers =
                Stream.generate(() -> Thread.startVirtualThread(writer)).limit(5_000).toList();

        for (Thread thread : writers) {
            assertTrue(thread.join(Duration.ofMinutes(1)));
        }
    }

    @Test
    void anInterruptIsLeftForTheCaller() {
        Thread.currentThread().interrupt();

        awaitUnanswered();

        assertTrue(Thread.interrupted());
    }
}
