package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// With `cluster.join-only`, an empty data directory never becomes a new cluster.
class JoinOnlyTest {

    @TempDir Path directory;

    @Test
    void aStandaloneMemberOpensOnlyWithData() {
        Durable joining = new Durable(directory).with(ClusterSettings.JOIN_ONLY, true);
        String why = assertThrows(ConcordException.OpenFailed.class, joining::open).toString();
        assertTrue(why.contains("no cluster to join"), why);
        new Durable(directory).open().close();
        joining.open().close();
    }

    /// It would be enough for a cluster by itself.
    @Test
    @Tag("long")
    void aMemberWaitsUntilItIsAdded() {
        Map<String, String> joining =
                Map.of("cluster.join-only", "true", "cluster.bootstrap-expect", "1");
        AtomicBoolean waits = new AtomicBoolean();
        Logger logger = Logger.getLogger("concord.raft");
        Level level = logger.getLevel();
        logger.setLevel(Level.INFO);
        logger.setFilter(line -> {
            if (String.valueOf(line.getMessage()).contains("may only join")) {
                waits.set(true);
            }
            return !line.getLevel().equals(Level.INFO); // other tests run meanwhile
        });
        try (TestCluster cluster = TestCluster.of(1).start(directory)) {
            cluster.stop("n1");
            try (Newcomer second = Newcomer.of(cluster, "n2", directory, joining)) {
                // A member that finds a cluster waits anyway, so n1 stays down until n2 has looked.
                Await.until("n2 has decided", () -> waits.get() || second.opening().isDone());
                assertFalse(second.opening().isDone(), "n2 did not wait to be added");
                Concord first = cluster.restart("n1");
                first.cluster().add("n2", second.address());
                assertEquals(first.cluster().identity(), second.member().cluster().identity());
            }
        } finally {
            logger.setFilter(null);
            logger.setLevel(level);
        }
    }
}
