package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Lease;
import concord.core.Store;
import concord.core.Value;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Log time survives a restart of the majority, even if wall clocks are hours apart.
@Tag("long")
class ClusterClocksTest {

    @TempDir Path directory;

    /// Only n3 knows the log time when the others return, and it cannot lead because it missed
    /// their last writes.
    @Test
    void aLeaderThatHasNotSeenAnotherAsksRunningMembersForTheTime() {
        try (TestCluster cluster = TestCluster.of(3).start(directory)) {
            while (ClusterFaultsTest.id(cluster.awaitLeader()).equals("n3")) {
                cluster.awaitLeader().cluster().transfer("n1");
            }
            cluster.awaitApplied();
            cluster.network().isolate("n3");
            Lease lease = cluster.awaitLeader().store().leases().grant(Duration.ofHours(1));
            cluster.crash("n1");
            cluster.crash("n2");
            cluster.network().rejoin("n3");
            cluster.clocks().offset("n1", Duration.ofHours(9));
            Concord back = cluster.restart("n1");
            Store store = back.store();
            store.put("key", Value.of(1));
            assertEquals("n1", ClusterFaultsTest.id(cluster.awaitLeader()));
            assertTrue(store.leases().get(lease.id()).isPresent(), "no nine hours have passed");
        }
    }
}
