package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Cluster;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.raft.cluster.ClusterId;
import concord.raft.cluster.ClusterProposal;
import concord.raft.cluster.Endpoint;
import concord.raft.cluster.Peer;
import concord.raft.disk.directory.DataDirectory;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member that is started without `cluster.members`, on the data of one that has had others.
class StartedAloneTest {

    private static final Peer N1 = new Peer("n1", new Endpoint("127.0.0.1", 7001));
    private static final Peer N2 = new Peer("n2", new Endpoint("127.0.0.1", 7002));
    private static final Peer N3 = new Peer("n3", new Endpoint("127.0.0.1", 7003));

    @TempDir Path directory;

    @Test
    @Tag("long")
    void aMemberOfThreeIsRefusedAndGoesOnAmongThem() {
        try (TestCluster cluster = TestCluster.of(3).start(directory)) {
            cluster.awaitLeader().store().put("key", Value.of(1));
            cluster.stop("n1");
            assertRefused("n2, n3", RecoverTest.settings(cluster, "n1", false));
            Concord back = cluster.restart("n1");
            assertEquals(Value.of(1), back.store().get("key").orElseThrow().value());
        }
    }

    @Test
    @Tag("long")
    void aClusterOfOneGoesOn() {
        try (TestCluster cluster = TestCluster.of(1).start(directory)) {
            cluster.awaitLeader().store().put("key", Value.of(1));
            cluster.stop("n1");
            try (Concord alone = Concord.open(RecoverTest.settings(cluster, "n1", false))) {
                assertEquals(Value.of(1), alone.store().get("key").orElseThrow().value());
            }
        }
    }

    /// While it was alone it had no address that others could use.
    @Test
    @Tag("long")
    void aMemberThatStartedAloneIsReachedByNewMembers() {
        try (Concord alone = Concord.open(settings(directory.resolve("n1")))) {
            alone.store().put("key", Value.of(1));
        }
        try (TestCluster cluster = TestCluster.of(1).start(directory);
                Newcomer second = Newcomer.of(cluster, "n2", directory, Map.of())) {
            Cluster members = cluster.member("n1").cluster();
            assertEquals(cluster.address("n1"), members.members().getFirst().address());
            members.add("n2", second.address());
            Store store = second.member().store().reading(Consistency.STRONG);
            assertEquals(Value.of(1), store.get("key").orElseThrow().value());
            store.put("key", Value.of(2));
        }
    }

    /// It was killed before the first entry: its log does not name the others yet.
    @Test
    void aMemberThatHasFormedAClusterIsRefusedBeforeItHasBegun() throws IOException {
        ClusterId id = ClusterId.random();
        leave(id, new ClusterProposal(id.toString(), "n1", List.of(N1, N2, N3)), true);
        assertRefused("n2, n3", settings());
    }

    @Test
    void aMemberThatHasAgreedToFormAClusterIsRefused() throws IOException {
        ClusterId id = ClusterId.random();
        leave(id, new ClusterProposal(id.toString(), "n1", List.of(N1, N2, N3)), false);
        assertRefused("n2, n3", settings());
    }

    @Test
    void aMemberThatWasAddedIsRefusedBeforeItHasHeardAnything() throws IOException {
        ClusterId id = ClusterId.random();
        leave(id, new ClusterProposal(id.toString(), "n2", List.of()), true);
        assertRefused("n2", settings());
    }

    /// As after a recovery: the stored agreement belongs to a cluster that no longer exists.
    @Test
    void anAgreementOnAnotherClusterDoesNotCount() throws IOException {
        leave(
                ClusterId.random(),
                new ClusterProposal(ClusterId.random().toString(), "n1", List.of(N1, N2, N3)),
                true);
        try (Concord alone = Concord.open(settings())) {
            assertEquals(1, alone.store().put("key", Value.of(1)).revision());
        }
    }

    private void leave(ClusterId id, ClusterProposal agreed, boolean hasJoined) throws IOException {
        try (DataDirectory data = Directories.open(directory, "n1", "test")) {
            data.keepFormation(agreed.text());
            if (hasJoined) {
                data.join(id);
            }
        }
    }

    private Settings settings() {
        return settings(directory);
    }

    private static Settings settings(Path data) {
        return Settings.parse(
                Map.of(
                        "node.id", "n1",
                        "cluster.name", "test",
                        "data.dir", data.toString()));
    }

    private static void assertRefused(String others, Settings settings) {
        String why =
                String.valueOf(
                        assertThrows(
                                        ConcordException.OpenFailed.class,
                                        () -> Concord.open(settings))
                                .getMessage());
        assertTrue(why.contains("belongs to a cluster with " + others + ". "), why);
    }
}
