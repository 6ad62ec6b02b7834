package concord.raft;

import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Store;
import concord.core.Value;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member that receives from the leader but cannot send to it.
@Tag("long")
class UnreachedLeaderTest {

    @TempDir Path directory;

    @Test
    void itIsNotReadyAndSaysWhy() {
        try (TestCluster cluster = Calm.cluster(3).start(directory)) {
            String leader = ClusterFaultsTest.id(cluster.awaitLeader());
            String follower = ClusterFaultsTest.follower(cluster);
            Concord member = cluster.member(follower);
            Durable.await(() -> member.status().ready());
            cluster.network().cut(follower, leader);
            Durable.await(() -> !member.status().ready());
            String why = "this member cannot reach the leader " + leader + "@";
            Durable.await(() -> member.status().problem().orElse("").startsWith(why));
            Durable.await(() -> {
                String refusal = refusal(member.store());
                return refusal.startsWith(why) && refusal.contains("nothing was written");
            });
            cluster.network().mend(follower, leader);
            Durable.await(() -> member.status().ready());
            member.store().put("key", Value.of(1));
        }
    }

    private static String refusal(Store store) {
        return String.valueOf(
                assertThrows(
                                ConcordException.class,
                                () -> store.timeout(Duration.ofMillis(100)).put("key", Value.of(0)))
                        .getMessage());
    }
}
