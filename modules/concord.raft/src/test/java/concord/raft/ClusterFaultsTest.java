package concord.raft;

import concord.core.Concord;
import concord.core.Settings;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster whose members fail one by one, with writers at every member all the while: nothing
/// that was acknowledged is lost, nothing is applied twice, and all members agree in the end.
public class ClusterFaultsTest {

    @TempDir Path directory;

    @Test
    void nothingIsLostOrDoubledWhenTheLeaderCrashes() {
        try (TestCluster cluster = TestCluster.of(3).start(directory);
                Writers writers = Writers.at(cluster)) {
            writers.awaitProgress();
            String leader = id(cluster.awaitLeader());
            cluster.crash(leader);
            cluster.awaitLeader();
            writers.awaitProgress();
            cluster.restart(leader);
            writers.awaitProgress();
            writers.stopAndCheck(cluster);
        }
    }

    public static String follower(TestCluster cluster) {
        String leader = id(cluster.awaitLeader());
        return cluster.ids().stream().filter(it -> !it.equals(leader)).findFirst().orElseThrow();
    }

    public static String id(Concord member) {
        return member.settings().get(Settings.NODE_ID);
    }
}
