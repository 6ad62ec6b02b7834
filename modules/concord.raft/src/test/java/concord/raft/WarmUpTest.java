package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Value;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Warming up runs real rounds and leaves the store as it was.
@Tag("long")
class WarmUpTest {

    @TempDir Path directory;

    @Test
    void commitsEntriesWithoutTakingARevisionOrCompacting() {
        try (TestCluster cluster = TestCluster.of(2).start(directory)) {
            cluster.awaitLeader();
            Concord follower = cluster.member(ClusterFaultsTest.follower(cluster));
            follower.store().put("warm-up", Value.of(1)); // the key that its rounds name
            long revision = follower.store().put("warm-up", Value.of(2)).revision();
            long oldest = follower.spi().vitals().oldestRevision();
            long index = follower.status().commitIndex();

            follower.warmUp(10);

            assertTrue(follower.status().commitIndex() >= index + 10);
            assertEquals(revision, follower.status().revision());
            assertEquals(oldest, follower.spi().vitals().oldestRevision());
        }
    }
}
