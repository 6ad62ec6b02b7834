package concord.cli.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Settings;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ForcedStartTest {

    @Test
    void theOnlyMemberOfAClusterStartsAsItIs(@TempDir Path data) throws IOException {
        String port = FreePorts.find(1).getFirst().toString();
        Settings settings =
                Settings.parse(
                        Map.of(
                                "data.dir",
                                data.toString(),
                                "node.id",
                                "n1",
                                "raft.host",
                                "127.0.0.1",
                                "raft.port",
                                port,
                                "cluster.members",
                                "n1@127.0.0.1:" + port));
        String cluster;
        try (Concord member = Concord.open(settings)) {
            cluster = member.cluster().identity().id();
        }

        assertTrue(ForcedStart.prepare(settings, true).isPresent());

        assertTrue(Files.exists(data.resolve("forced")));
        try (Concord member = Concord.open(settings)) {
            assertEquals(cluster, member.cluster().identity().id());
        }
    }
}
