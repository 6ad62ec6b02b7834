package concord.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FreePortsTest {

    @Test
    void a_port_that_is_still_unbound_is_not_handed_out_again() {
        long distinct =
                Stream.generate(() -> FreePorts.find(1).getFirst()).limit(1_000).distinct().count();

        assertEquals(1_000, distinct);
    }
}
