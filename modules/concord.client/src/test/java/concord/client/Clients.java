package concord.client;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.Value;
import concord.testkit.Await;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// On a busy machine, the first call of a JVM takes longer than the default timeout, since it loads
/// gRPC.
final class Clients {

    private Clients() {}

    /// Begins a client for a test that is not about timeouts.
    static Client.Builder patient(String endpoints) {
        return Client.builder(endpoints).timeout(Await.PATIENCE);
    }

    /// Makes the first calls ahead of the tests that need short timeouts.
    static final class Loaded implements BeforeAllCallback {

        @Override
        public void beforeAll(ExtensionContext tests) {
            try (Concord member = Concord.inMemory();
                    Served server = Served.over(member);
                    Client client = patient(server.address()).connect()) {
                client.store().put("key", Value.of(1));
                client.store().async().get("key").join();
            }
        }
    }
}
