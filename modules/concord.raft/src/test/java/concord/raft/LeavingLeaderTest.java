package concord.raft;

import static concord.raft.InterruptedRemovalTest.hasConfiguration;
import static concord.raft.InterruptedRemovalTest.interruptRemoval;
import static concord.raft.InterruptedRemovalTest.settle;

import concord.core.Role;
import concord.core.Value;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// The member that is being removed becomes the leader.
@Tag("long")
@Isolated("Ratis' injection point for votes is static, and does not name the cluster")
class LeavingLeaderTest {

    private static final String VOTE = "RaftServerImpl.requestVote";

    @TempDir Path directory;

    /// If it alone had that entry, it could neither stand nor vote for a shorter log.
    @Test
    void aLeavingLeaderDoesNotWriteTheEntryThatRemovesIt() {
        try (TestCluster cluster = Calm.cluster(2).start(directory)) {
            String stays = ClusterFaultsTest.id(cluster.awaitLeader());
            String goes = ClusterFaultsTest.follower(cluster);
            settle(cluster);
            var _ = interruptRemoval(cluster, stays, goes, goes);
            long committed = cluster.member(stays).status().commitIndex();
            CodeInjectionForTesting.put(
                    VOTE,
                    (_, from, _) -> {
                        if (from.toString().equals(stays)) {
                            throw new IllegalStateException("the test loses this message");
                        }
                        return false;
                    });
            try (var _ =
                    new LostAppends(
                            cluster.member(stays),
                            (_, append) -> hasConfiguration(append, false))) {
                Durable.await(() -> cluster.member(stays).status().role() != Role.LEADER);
                cluster.network().heal();
                Durable.await(() -> cluster.member(goes).status().appliedIndex() > committed);
                cluster.stop(goes);
                cluster.restart(goes);
            } finally {

                CodeInjectionForTesting.remove(VOTE);
            }

            cluster.member(stays).store().timeout(Duration.ofSeconds(30)).put("key", Value.of(1));
        }
    }
}
