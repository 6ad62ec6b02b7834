package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Cluster;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Member;
import concord.core.Value;
import concord.raft.disk.log.Segments;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// No change of the members costs the majority.
@Timeout(60)
@Tag("long")
class KeptMajorityTest {

    @TempDir Path directory;

    /// The leader has heard from the dead member only a moment ago.
    @Test
    void whileOneOfThreeIsDownOnlyThatOneCanBeRemoved() {
        try (TestCluster cluster = Calm.cluster(3).start(directory)) {
            Concord leader = cluster.awaitLeader();
            List<String> followers = followers(cluster);
            String dead = followers.getFirst();
            Concord live = cluster.member(followers.getLast());
            cluster.crash(dead);

            for (Concord needed : List.of(live, leader)) {
                String why =
                        assertThrows(
                                        ConcordException.Unavailable.class,
                                        () -> live.cluster().remove(needed.status().node()))
                                .toString();
                assertTrue(why.contains(dead + " does not answer"), why);
                assertTrue(why.contains("nothing was written"), why);
            }
            live.store().put("key", Value.of(1));
            assertEquals(cluster.ids(), ids(live.cluster()));

            live.cluster().remove(dead);
            assertEquals(2, ids(live.cluster()).size());
            live.store().put("key", Value.of(2));
        }
    }

    @Test
    void aDeadMemberIsReplacedInOneChange() throws IOException {
        String leader;
        try (TestCluster cluster = Calm.cluster(3).start(directory);
                Newcomer fourth = Newcomer.of(cluster, "n4", directory, Calm.SETTINGS)) {
            leader = ClusterFaultsTest.id(cluster.awaitLeader());
            List<String> followers = followers(cluster);
            cluster.crash(followers.getFirst());
            Cluster members = cluster.member(followers.getLast()).cluster();
            members.replace(followers.getFirst(), "n4", fourth.address());
            assertEquals(
                    List.of(leader, followers.getLast(), "n4").stream().sorted().toList(),
                    ids(members));
            fourth.member().store().put("key", Value.of(1));
        }
        List<Integer> sizes = new ArrayList<>();
        Path group = Durable.list(directory.resolve(leader).resolve("raft")).getFirst();
        Segments.read(group, entry -> sizes.add(entry.getConfigurationEntry().getPeersCount()));
        assertEquals(List.of(3), sizes.stream().filter(it -> it > 0).distinct().toList());
    }

    @Test
    void theOnlyMemberIsReplacedToo() {
        try (TestCluster cluster = Calm.cluster(1).start(directory);
                Newcomer second = Newcomer.of(cluster, "n2", directory, Calm.SETTINGS)) {
            cluster.awaitLeader().store().put("key", Value.of(1));
            cluster.member("n1").cluster().replace("n1", "n2", second.address());
            assertEquals(List.of("n2"), ids(second.member().cluster()));
            assertTrue(second.member().store().get("key").isPresent());
        }
    }

    @Test
    void theLeaderIsReplacedWhileAnotherMemberIsDown() {
        try (TestCluster cluster = Calm.cluster(3).start(directory);
                Newcomer fourth = Newcomer.of(cluster, "n4", directory, Calm.SETTINGS)) {
            String leader = ClusterFaultsTest.id(cluster.awaitLeader());
            List<String> followers = followers(cluster);
            cluster.crash(followers.getFirst());
            Cluster members = cluster.member(followers.getLast()).cluster();
            members.replace(leader, "n4", fourth.address());
            assertEquals(List.of(followers.getFirst(), followers.getLast(), "n4"), ids(members));
            fourth.member().store().put("key", Value.of(1));
        }
    }

    private static List<String> followers(TestCluster cluster) {
        String leader = ClusterFaultsTest.id(cluster.awaitLeader());
        return cluster.ids().stream().filter(id -> !id.equals(leader)).toList();
    }

    private static List<String> ids(Cluster members) {
        return members.members().stream().map(Member::id).toList();
    }
}
