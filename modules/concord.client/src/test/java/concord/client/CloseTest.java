package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.Range;
import concord.core.Value;
import org.junit.jupiter.api.Test;

class CloseTest {

    @Test
    void pendingWritesAreFinished() {
        try (Concord member = Concord.inMemory();
                Served server = Served.over(member)) {
            try (Client client = Clients.patient(server.address()).connect()) {
                client.status(); // the first connection of a JVM is slow
                for (int i = 0; i < 100; i++) {
                    var _ = client.store().async().put("key/" + i, Value.of(i));
                }
            }
            assertEquals(100, member.store().count(Range.all()));
        }
    }
}
