package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.Member;
import concord.core.Role;
import concord.core.Value;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A new leader completes a removal that its predecessor started.
@Tag("long")
@Timeout(180)
class InterruptedRemovalTest {

    @TempDir Path directory;

    /// The remaining member receives the first half of the removal, but its reply is lost.
    @Test
    void aMemberWhoseRemovalAnotherLeaderFinishesCanBeAddedAgain() {
        try (TestCluster cluster = Calm.cluster(3).start(directory)) {
            String leader = ClusterFaultsTest.id(cluster.awaitLeader());
            String stays = ClusterFaultsTest.follower(cluster);
            String goes =
                    cluster.ids().stream()
                            .filter(id -> !id.equals(leader) && !id.equals(stays))
                            .findFirst()
                            .orElseThrow();
            settle(cluster);
            cluster.network().isolate(goes);
            Cluster members = cluster.member(leader).cluster();
            Thread removal = interruptRemoval(cluster, leader, goes, stays);
            Durable.await(() -> cluster.leader().isEmpty());
            cluster.crash(goes);
            cluster.network().mend(stays, leader);
            cluster.awaitLeader();
            Durable.await(() -> ids(members).size() == 2);

            cluster.network().heal();
            Path empty = directory.resolve("again");
            try (Newcomer again = Newcomer.of(cluster, goes, empty, Map.of())) {
                Durable.await(() -> {
                    try {
                        members.add(goes, again.address());
                        return true;
                    } catch (ConcordException.Unavailable e) {
                        return false; // it does not listen yet
                    }
                });
                assertEquals(cluster.ids(), ids(members));
            }
            removal.interrupt();
        }
    }

    /// The old majority includes the member that leaves, so it must stay until the end.
    @Test
    void aMemberThatIsBeingRemovedStillVotes() {
        try (TestCluster cluster = Calm.cluster(2).start(directory)) {
            String leader = ClusterFaultsTest.id(cluster.awaitLeader());
            String goes = ClusterFaultsTest.follower(cluster);
            settle(cluster);
            var _ = interruptRemoval(cluster, leader, goes, goes);
            Durable.await(() -> cluster.member(goes).status().role() != Role.FOLLOWER);
            cluster.network().heal();
            Durable.await(() -> cluster.leader().isPresent());
            cluster.member(leader).store().timeout(Await.PATIENCE).put("key", Value.of(1));
            assertEquals(List.of(leader), ids(cluster.member(leader).cluster()));
            Durable.await(() ->
                    cluster.member(goes).status().problem().orElse("").contains("was removed"));
        }
    }

    /// A new cluster writes an entry of its own, which must not be taken for the removal.
    static void settle(TestCluster cluster) {
        cluster.awaitLeader().store().timeout(Await.PATIENCE).put("first", Value.of(1));
        cluster.awaitApplied();
    }

    /// Starts a removal, and cuts off a follower's replies as the first half reaches it. Returns
    /// once the follower has logged that.
    static Thread interruptRemoval(
            TestCluster cluster, String leader, String goes, String follower) {
        Path group = Durable.list(cluster.directory(follower).resolve("raft")).getFirst();
        Path log = Durable.only(group.resolve("current"), "log_inprogress_");
        var before = new CompletableFuture<byte[]>();
        var watching =
                new LostAppends(
                        cluster.member(leader),
                        (to, append) -> {
                            if (to.equals(follower) && hasConfiguration(append, true)) {
                                cluster.network().cut(follower, leader);
                                before.complete(read(log));
                            }
                            return false;
                        });
        try (watching) {
            Cluster members = cluster.member(leader).cluster();
            Thread removal = Thread.startVirtualThread(() -> remove(members, goes));
            Await.until(
                    "the removal is logged",
                    () -> before.isDone() && !Arrays.equals(before.join(), read(log)));
            return removal;
        }
    }

    static boolean hasConfiguration(AppendEntriesRequestProto append, boolean isJoint) {
        return append.getEntriesList().stream()
                .filter(it -> it.hasConfigurationEntry())
                .anyMatch(it -> (it.getConfigurationEntry().getOldPeersCount() > 0) == isJoint);
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void remove(Cluster members, String id) {
        try {
            members.remove(id);
        } catch (ConcordException e) {
            // that member is no longer the leader
        }
    }

    private static List<String> ids(Cluster members) {
        return members.members().stream().map(Member::id).toList();
    }
}
