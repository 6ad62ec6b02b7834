package concord.core.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Settings;
import concord.core.spi.Event;
import concord.core.spi.Surroundings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class RootTokenTest {

    @Test
    void anInMemoryStoreWithoutASecretReportsNoFailure() {
        List<Event> events = new CopyOnWriteArrayList<>();
        Settings settings = Settings.parse(Map.of("auth.enabled", "true"));

        // Closing waits for the attempt to create the token.
        Concord.inMemory(settings, List.of(events::add), Surroundings.REAL).close();

        assertTrue(events.stream().anyMatch(Event.Closed.class::isInstance));
        assertEquals(
                List.of(),
                events.stream().filter(Event.RootTokenFailed.class::isInstance).toList());
    }
}
