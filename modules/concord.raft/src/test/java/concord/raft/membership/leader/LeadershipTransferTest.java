package concord.raft.membership.leader;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.Role;
import concord.raft.Calm;
import concord.raft.ClusterFaultsTest;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Leadership is handed over only to a member that can take it.
@Tag("long")
final class LeadershipTransferTest {

    @TempDir Path directory;

    @Test
    void aMemberThatIsDownIsRefusedAndLeadershipStays() {
        try (TestCluster cluster = Calm.cluster(3).start(directory)) {
            String down = ClusterFaultsTest.follower(cluster);
            cluster.stop(down);
            String leader = ClusterFaultsTest.id(cluster.awaitLeader());
            Cluster members = cluster.member(leader).cluster();

            String message =
                    assertThrows(ConcordException.Unavailable.class, () -> members.transfer(down))
                            .toString();

            assertTrue(message.contains(down + " does not answer"), message);
            assertEquals(leader, ClusterFaultsTest.id(cluster.awaitLeader()));
        }
    }

    /// The others would notice only after half a minute that it is gone.
    @Test
    void aLeaderThatClosesHandsOverFirst() {
        try (TestCluster cluster = Calm.ledByN1().start(directory)) {
            String leader = ClusterFaultsTest.id(cluster.awaitLeader());

            cluster.stop(leader);

            Await.until(
                    () -> "another leader at once",
                    Duration.ofSeconds(20),
                    () ->
                            cluster.members().stream()
                                    .anyMatch(member -> member.status().role() == Role.LEADER));
        }
    }
}
