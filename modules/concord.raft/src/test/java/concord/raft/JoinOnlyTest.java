package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.raft.config.RaftSettings;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With `cluster.join-only`, an empty data directory never becomes a new cluster.
class JoinOnlyTest {

    @TempDir Path directory;

    @Test
    void aStandaloneMemberOpensOnlyWithData() {
        Durable joining = new Durable(directory).with(RaftSettings.JOIN_ONLY, true);
        String why = assertThrows(ConcordException.OpenFailed.class, joining::open).toString();
        assertTrue(why.contains("no cluster to join"), why);
        new Durable(directory).open().close();
        joining.open().close();
    }

    /// It would be enough for a cluster by itself.
    @Test
    void aMemberWaitsUntilItIsAdded() {
        Map<String, String> joining =
                Map.of("cluster.join-only", "true", "cluster.bootstrap-expect", "1");
        try (TestCluster cluster = TestCluster.of(1).start(directory)) {
            cluster.stop("n1");
            try (Newcomer second = Newcomer.of(cluster, "n2", directory, joining)) {
                Concord first = cluster.restart("n1");
                first.cluster().add("n2", second.address());
                assertEquals(first.cluster().identity(), second.member().cluster().identity());
            }
        }
    }
}
