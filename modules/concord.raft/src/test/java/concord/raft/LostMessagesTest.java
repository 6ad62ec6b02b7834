package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Concord;
import concord.core.Consistency;
import concord.core.Store;
import concord.core.Value;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member returns after its messages were lost, not just delayed, on connections that look
/// healthy.
@Tag("long")
class LostMessagesTest {

    @TempDir Path directory;

    @Test
    void aLeaderThatWasCutOffFollowsTheNextOne() {
        try (TestCluster cluster = TestCluster.of(3).start(directory)) {
            Concord old = cluster.awaitLeader();
            String id = ClusterFaultsTest.id(old);
            cluster.network().isolate(id);
            Concord other =
                    cluster.members().stream().filter(it -> it != old).findFirst().orElseThrow();
            Durable.await(() -> other.status().leader().filter(it -> !it.equals(id)).isPresent());
            other.store().put("key", Value.of("new"));
            cluster.network().forget();
            cluster.network().heal();

            cluster.awaitApplied();

            Store strong = old.store().reading(Consistency.STRONG);
            assertEquals(Value.of("new"), strong.get("key").orElseThrow().value());
        }
    }
}
