package concord.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class BackgroundWritersTest {

    @Test
    void theNextWriteIsOneThatBeganLater() throws InterruptedException {
        try (var concord = Concord.inMemory()) {
            var background = new BackgroundWriters(concord.store(), 3, Duration.ofMillis(1));
            long now = Micros.now();
            long next = background.next(now);
            assertTrue(next > now);
            long later = background.next(next);
            assertTrue(later > next);
            assertTrue(background.silence(now, later) <= later - now);
            background.stop();
            assertEquals(3, concord.status().keys());
        }
    }
}
