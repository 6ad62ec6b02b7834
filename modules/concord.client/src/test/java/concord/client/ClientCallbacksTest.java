package concord.client;

import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.checks.CallbackContract;
import concord.checks.Served;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Store;
import concord.core.Value;
import concord.testkit.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Runs the contract for callbacks against the client.
@Tag("long")
@Isolated("its thousands of virtual threads would starve those of other tests")
class ClientCallbacksTest extends CallbackContract {

    private Concord concord;
    private Served server;
    private Client client;

    @BeforeEach
    void open() {
        concord = Concord.inMemory();
        server = Served.over(concord);
        client = Clients.patient(server.address()).connect();
    }

    @AfterEach
    void close() {
        client.close();
        server.close();
        concord.close();
    }

    @Test
    void largeWritesThatAreNotAnsweredHoldNewCallsBack() throws IOException {
        Value large = Value.raw(new byte[1_000_000]);
        try (var silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                Client waiting = Client.connect("http://127.0.0.1:" + silent.getLocalPort())) {
            for (int i = 0; i < 33; i++) {
                var _ = waiting.store().timeout(Await.PATIENCE).async().put("key", large);
            }
            var impatient = waiting.store().timeout(Duration.ofMillis(50)).async();
            assertThrows(ConcordException.Overloaded.class, () -> impatient.put("key", large));
        }
    }

    @Override
    protected Store store() {
        return client.store();
    }

    @Override
    protected void closeStore() {
        client.close();
    }
}
