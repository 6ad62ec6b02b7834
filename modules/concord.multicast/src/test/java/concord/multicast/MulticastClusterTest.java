package concord.multicast;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Concord;
import concord.core.Settings;
import concord.testkit.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The Raft engine loads this module as a service and forms a cluster with it.
class MulticastClusterTest {

    private final List<Integer> ports = FreePorts.find(3);

    @TempDir Path directory;

    @Test
    @Timeout(120)
    void twoMembersWithoutAMemberListFormOneCluster() throws Exception {
        var opening = CompletableFuture.supplyAsync(() -> open(2), Thread::startVirtualThread);
        try (Concord first = open(1);
                Concord second = opening.get()) {
            assertEquals(first.cluster().identity(), second.cluster().identity());
        }
    }

    private Concord open(int number) {
        return Concord.open(
                Settings.parse(
                        Map.of(
                                "node.id",
                                "n" + number,
                                "data.dir",
                                directory.resolve("n" + number).toString(),
                                "raft.port",
                                ports.get(number).toString(),
                                "cluster.discovery",
                                "multicast",
                                "cluster.multicast-group",
                                "239.255.70.72:" + ports.getFirst(),
                                "cluster.secret",
                                "a-secret-of-the-test",
                                "cluster.bootstrap-expect",
                                "2")));
    }
}
