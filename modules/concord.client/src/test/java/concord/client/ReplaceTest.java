package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.Member;
import concord.core.Settings;
import concord.testkit.FreePorts;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The client has the server replace a member.
class ReplaceTest {

    @Test
    void aDeadMemberIsReplacedInOneChange(@TempDir Path directory) {
        int port = FreePorts.find(1).getFirst();
        String address = "127.0.0.1:" + port;
        try (TestCluster cluster =
                TestCluster.of(3).electionTimeout(Duration.ofSeconds(2)).start(directory)) {
            Concord leader = cluster.awaitLeader();
            String dead = leader.status().node().equals("n1") ? "n2" : "n1";
            cluster.crash(dead);
            Settings settings =
                    Settings.parse(
                            Map.of(
                                    "node.id",
                                    "n4",
                                    "cluster.name",
                                    "test",
                                    "data.dir",
                                    directory.resolve("n4").toString(),
                                    "raft.port",
                                    "" + port,
                                    "cluster.join-only",
                                    "true",
                                    "cluster.members",
                                    "n4@" + address));
            var opening =
                    CompletableFuture.supplyAsync(
                            () -> Concord.open(settings), Thread::startVirtualThread);
            // Otherwise the leader adds an entry of its own, to bring the log to the newest format.
            leader.store().put("first", true);
            long before = leader.status().commitIndex();
            try (Served served = Served.over(leader);
                    Client client = Clients.patient(served.address()).connect()) {
                client.cluster().replace(dead, "n4", address);
                try (Concord _ = opening.join()) {
                    assertEquals(
                            before + 4,
                            leader.status().commitIndex(),
                            "it joins as a learner, and one change swaps the votes");
                    List<String> ids = client.cluster().members().stream().map(Member::id).toList();
                    assertEquals("n4", ids.getLast());
                    assertFalse(ids.contains(dead));
                }
            }
        }
    }
}
