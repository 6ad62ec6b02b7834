package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.Member;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A new leader completes a removal that its predecessor started.
class InterruptedRemovalTest {

    @TempDir Path directory;

    /// The remaining member receives the first half of the removal, but its reply is lost.
    @Test
    @Timeout(60)
    void aMemberWhoseRemovalAnotherLeaderFinishesCanBeAddedAgain() {
        try (TestCluster cluster =
                TestCluster.of(3).electionTimeout(Duration.ofSeconds(1)).start(directory)) {
            String leader = ClusterFaultsTest.id(cluster.awaitLeader());
            String stays = ClusterFaultsTest.follower(cluster);
            String goes =
                    cluster.ids().stream()
                            .filter(id -> !id.equals(leader) && !id.equals(stays))
                            .findFirst()
                            .orElseThrow();
            cluster.network().isolate(goes);
            cluster.network().cut(stays, leader);
            Cluster members = cluster.member(leader).cluster();
            Thread removal = Thread.startVirtualThread(() -> remove(members, goes));
            Durable.await(() -> cluster.leader().isEmpty());
            cluster.crash(goes);
            cluster.network().mend(stays, leader);
            cluster.awaitLeader();
            Durable.await(() -> ids(members).size() == 2);

            Path empty = directory.resolve("again");
            try (Newcomer again = Newcomer.of(cluster, goes, empty, Map.of())) {
                Durable.await(() -> {
                    try {
                        members.add(goes, again.address());
                        return true;
                    } catch (ConcordException.Unavailable e) {
                        return false; // it does not listen yet
                    }
                });
                assertEquals(cluster.ids(), ids(members));
            }
            removal.interrupt();
        }
    }

    private static void remove(Cluster members, String id) {
        try {
            members.remove(id);
        } catch (ConcordException e) {
            // that member is no longer the leader
        }
    }

    private static List<String> ids(Cluster members) {
        return members.members().stream().map(Member::id).toList();
    }
}
