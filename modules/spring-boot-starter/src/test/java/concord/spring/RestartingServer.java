package concord.spring;

import concord.client.Client;
import concord.core.Concord;
import concord.core.Settings;
import concord.core.Store;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.nio.file.Path;
import java.util.Map;

/// A server that keeps its data and its port through an outage.
final class RestartingServer implements AutoCloseable {

    private final int port = FreePorts.find(1).getFirst();
    private final Settings settings;
    private Concord member;

    RestartingServer(Path directory) {
        settings = Settings.parse(Map.of("data.dir", "" + directory, "http.port", "" + port));
        member = Concord.open(settings);
        // The first call loads gRPC, which can outlast the timeout of client().
        try (Client first =
                Client.builder(member.serve().getFirst()).timeout(Await.PATIENCE).connect()) {
            first.status();
        }
    }

    /// The properties of a client that soon gives up.
    String client() {
        return "concord.client.timeout=2s concord.client.endpoints=http://127.0.0.1:" + port;
    }

    Store store() {
        return member.store();
    }

    void stop() {
        member.close();
    }

    /// Opens the data again, which clients reach only after [#serve].
    Store open() {
        member = Concord.open(settings);
        return store();
    }

    void serve() {
        member.serve();
    }

    @Override
    public void close() {
        stop();
    }
}
