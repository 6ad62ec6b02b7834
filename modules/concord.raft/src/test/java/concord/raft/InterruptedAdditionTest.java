package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Value;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The leader's messages to a member that it adds are lost.
@Tag("long")
@Timeout(120)
class InterruptedAdditionTest {

    /// Otherwise a former leader could take it for an earlier member of its name, and commit with
    /// it.
    @Test
    void theNewMemberBeginsInTheTermOfItsInvitation(@TempDir Path directory) {
        try (TestCluster cluster = Calm.cluster(1).start(directory);
                Newcomer added = Newcomer.of(cluster, "n4", directory, Calm.SETTINGS)) {
            Concord leader = cluster.awaitLeader();
            var losses = new LostAppends(leader, (_, _) -> true);
            var addition =
                    CompletableFuture.runAsync(
                            () -> leader.cluster().add("n4", added.address()),
                            Thread.ofPlatform()::start);
            try (losses) {
                assertEquals(leader.status().term(), added.member().status().term());
            }
            addition.join();
        }
    }

    @Test
    void otherChangesGoOnWhileTheNewMemberCatchesUp(@TempDir Path directory) {
        try (TestCluster cluster = Calm.cluster(3).start(directory);
                Newcomer added = Newcomer.of(cluster, "n4", directory, Calm.SETTINGS)) {
            Concord leader = cluster.awaitLeader();
            String other =
                    cluster.ids().stream()
                            .filter(it -> !it.equals(leader.status().node()))
                            .findFirst()
                            .orElseThrow();
            CompletableFuture<Boolean> called = new CompletableFuture<>();
            var losses =
                    new LostAppends(
                            leader,
                            (to, _) -> {
                                if (to.equals("n4")) {
                                    called.complete(true);
                                }
                                return to.equals("n4");
                            });
            var addition =
                    CompletableFuture.runAsync(
                            () -> leader.cluster().add("n4", added.address()),
                            Thread.ofPlatform()::start);
            try (losses) {
                called.join();
                leader.cluster().remove(other);
                assertFalse(addition.isDone());
            }
            addition.join();
            assertEquals(3, leader.quorum().voters().size());
        }
    }

    @Test
    void theNewMemberGivesTheVoteThatTheMajorityNeeds(@TempDir Path directory) {
        try (TestCluster cluster = Calm.cluster(3).start(directory);
                Newcomer added = Newcomer.of(cluster, "n4", directory, Calm.SETTINGS)) {
            cluster.stop("n3");
            Concord leader = cluster.awaitLeader();
            String id = leader.status().node();
            var losses =
                    new LostAppends(
                            leader,
                            (to, _) -> {
                                if (to.equals("n4") && leader.quorum().voters().contains("n4")) {
                                    // Heartbeats do not pass Ratis, and would keep the leader in
                                    // office.
                                    cluster.network().isolate(id);
                                    return true;
                                }
                                return false;
                            });
            try (losses) {
                assertThrows(
                        ConcordException.class, () -> leader.cluster().add("n4", added.address()));
            }
            cluster.network().heal();

            leader.store().timeout(Duration.ofSeconds(20)).put("key", Value.of(1));
            assertEquals(4, leader.quorum().voters().size());
        }
    }
}
