package concord.raft;

import static concord.raft.Hidden.field;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Ratis keeps nothing of past terms and members in memory.
class PastMembersTest {

    @Test
    @Tag("long")
    void aLeaderKeepsNeitherFormerFollowersNorTheirConfigurations(@TempDir Path directory) {
        try (TestCluster cluster = Calm.cluster(1).start(directory)) {
            Concord leader = cluster.awaitLeader();
            for (String id : List.of("n2", "n3")) {
                try (Newcomer next = Newcomer.of(cluster, id, directory, Calm.SETTINGS)) {
                    leader.cluster().add(id, next.address());
                    leader.cluster().remove(id);
                }
            }

            Object ratis =
                    field(
                            leader,
                            "member",
                            "engine",
                            "mode",
                            "part",
                            "consensus",
                            "raft",
                            "division");
            var configurations =
                    (Map<?, ?>) field(ratis, "state", "configurationManager", "configurations");
            Await.until("one configuration is left", () -> configurations.size() == 1);
            Object term = ((AtomicReference<?>) field(ratis, "role", "leaderState")).get();
            assertEquals(1, ((Map<?, ?>) field(term, "followerInfoMap", "map")).size());
        }
    }

    @Test
    void theCachesOfNamesAreBounded() {
        for (int i = 0; i < 1000; i++) {
            RaftPeerId id = RaftPeerId.valueOf("instance-" + i);
            assertEquals(id, RaftPeerId.valueOf(id.toByteString()));
        }
        for (String cache : List.of("STRING_MAP", "BYTE_STRING_MAP")) {
            assertTrue(((Map<?, ?>) field(RaftPeerId.valueOf("any"), cache)).size() < 200, cache);
        }
    }
}
