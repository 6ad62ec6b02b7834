package concord.client;

import concord.checks.ManyCallersContract;
import concord.checks.Served;
import concord.core.Concord;
import concord.core.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/// Runs the store contract against the client.
class RemoteStoreTest extends ManyCallersContract {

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

    @Override
    protected Store store() {
        return client.store();
    }
}
