package concord.raft;

import concord.core.Settings;
import concord.testkit.FreePorts;
import java.nio.file.Path;
import java.util.Map;

/// The two ways to run a single member, for tests that must hold for both writers of the log.
public enum LogOwner {
    /// A standalone member writes the log itself.
    SOLO,
    /// A networked cluster of one runs a Ratis server.
    RATIS;

    Settings settings(Path directory) {
        int port = FreePorts.find(1).getFirst();
        Map<String, String> network =
                this == SOLO
                        ? Map.of()
                        : Map.of(
                                "node.id",
                                "n1",
                                "raft.port",
                                "" + port,
                                "cluster.members",
                                "n1@127.0.0.1:" + port);
        return Settings.parse(network).toBuilder().set(Settings.DATA_DIR, directory).build();
    }
}
