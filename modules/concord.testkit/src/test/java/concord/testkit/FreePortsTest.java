package concord.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FreePortsTest {

    @Test
    void aPortThatIsStillUnboundIsNotHandedOutAgain() {
        long distinct =
                Stream.generate(() -> FreePorts.find(1).getFirst()).limit(1_000).distinct().count();

        assertEquals(1_000, distinct);
    }
}
