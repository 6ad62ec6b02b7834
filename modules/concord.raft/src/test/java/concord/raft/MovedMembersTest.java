package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Cluster;
import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members that are started at another address than the cluster knows.
@Tag("long")
class MovedMembersTest {

    private static final Duration SHORT = Duration.ofMillis(600);

    @TempDir Path directory;

    /// The settings of the running members still have the old address.
    @Test
    void aMemberThatHasMovedIsFoundAndMayLead() {
        try (TestCluster cluster = TestCluster.of(3).electionTimeout(SHORT).start(directory)) {
            cluster.awaitLeader().store().put("key", Value.of(1));
            cluster.stop("n1");
            cluster.move("n1");
            cluster.restart("n1");
            assertKnown(cluster);
            cluster.member("n2").cluster().transfer("n1");
            assertServes(cluster);
            // A majority is left only if both of the others reach each other.
            cluster.stop("n2");
            assertServes(cluster);
        }
    }

    @Test
    void aMovedMemberFindsALeaderThatHasMovedToo() {
        try (TestCluster cluster = TestCluster.of(3).electionTimeout(SHORT).start(directory)) {
            cluster.awaitLeader().store().put("key", Value.of(1));
            int port = FreePorts.find(1).getFirst();
            String outdated =
                    "n1@127.0.0.1:%d,n2@%s,n3@%s"
                            .formatted(port, cluster.address("n2"), cluster.address("n3"));
            cluster.stop("n1");
            cluster.stop("n2");
            cluster.move("n2");
            cluster.restart("n2");
            whenNoOtherChangeRuns(() -> cluster.awaitLeader().cluster().transfer("n2"));

            try (Newcomer moved =
                    Newcomer.of(
                            cluster,
                            "n1",
                            directory,
                            Map.of("raft.port", "" + port, "cluster.members", outdated))) {
                assertTrue(moved.member().store().get("key").isPresent());
            }
        }
    }

    /// Only the settings of `n3` have the place of the other, and its own move is complete.
    @Test
    void aMemberFindsOneThatMissedItsMoveAndHasMovedToo() {
        try (TestCluster cluster = TestCluster.of(3).electionTimeout(SHORT).start(directory)) {
            cluster.awaitLeader().store().put("key", Value.of(1));
            cluster.stop("n1");
            cluster.move("n1");
            Map<String, String> outdated = settingsOfNow(cluster, "n1");
            cluster.stop("n3");
            cluster.move("n3");
            Concord moved = cluster.restart("n3");
            Durable.await(() -> cluster.address("n3").equals(addresses(moved).get("n3")));
            moved.store().put("key", Value.of(2));
            cluster.stop("n2");

            try (Newcomer away = Newcomer.of(cluster, "n1", directory, outdated)) {
                Durable.await(() -> away.member().status().ready());
                assertEquals(Value.of(2), away.member().store().get("key").orElseThrow().value());
            }
        }
    }

    /// Only the settings of the others have the place of `n1`, and its own have none of theirs.
    @Test
    void theLeaderFindsAMemberThatMissedAllMovesAndHasMovedToo() {
        try (TestCluster cluster = TestCluster.of(3).electionTimeout(SHORT).start(directory)) {
            cluster.awaitLeader();
            cluster.ids().forEach(cluster::stop);
            cluster.move("n1");
            Map<String, String> outdated = settingsOfNow(cluster, "n1");
            cluster.move("n2");
            cluster.move("n3");
            cluster.restart("n2");
            Concord moved = cluster.restart("n3");
            for (String id : List.of("n2", "n3")) {
                Durable.await(() -> cluster.address(id).equals(addresses(moved).get(id)));
            }
            moved.store().put("key", Value.of(2));

            try (Newcomer away = Newcomer.of(cluster, "n1", directory, outdated)) {
                Durable.await(() -> away.member().status().ready());
                assertEquals(Value.of(2), away.member().store().get("key").orElseThrow().value());
            }
        }
    }

    @Test
    void aLeaderThatJoinedMeanwhileFindsSuchAMember() {
        try (TestCluster cluster = TestCluster.of(3).electionTimeout(SHORT).start(directory)) {
            cluster.awaitLeader();
            cluster.stop("n1");
            cluster.move("n1");
            Map<String, String> outdated = settingsOfNow(cluster, "n1");
            cluster.stop("n2");
            cluster.move("n2");
            Concord moved = cluster.restart("n2");
            try (Newcomer n4 = Newcomer.of(cluster, "n4", directory, Map.of())) {
                whenNoOtherChangeRuns(() -> moved.cluster().replace("n3", "n4", n4.address()));
                n4.member().store().put("key", Value.of(2));
                cluster.stop("n3");
                whenNoOtherChangeRuns(() -> moved.cluster().transfer("n4"));

                try (Newcomer away = Newcomer.of(cluster, "n1", directory, outdated)) {
                    Durable.await(() -> away.member().status().ready());
                    assertTrue(away.member().store().get("key").isPresent());
                }
            }
        }
    }

    private static void whenNoOtherChangeRuns(Runnable change) {
        Await.until(
                "the end of the move",
                () -> {
                    try {
                        change.run();
                        return true;
                    } catch (ConcordException.ConditionFailed inProgress) {
                        return false;
                    }
                });
    }

    private static Map<String, String> settingsOfNow(TestCluster cluster, String id) {
        return Map.of(
                "raft.port",
                cluster.address(id).split(":", -1)[1],
                "cluster.members",
                cluster.ids().stream()
                        .map(it -> it + "@" + cluster.address(it))
                        .collect(Collectors.joining(",")));
    }

    /// The route appears after the five seconds in which a member waits for a leader.
    @Test
    void aNewAddressMayBeginToWorkLate() throws Exception {
        try (TestCluster cluster = TestCluster.of(3).electionTimeout(SHORT).start(directory)) {
            cluster.awaitLeader();
            cluster.stop("n1");
            cluster.awaitLeader().store().put("missed", Value.of(1));
            List<Integer> ports = FreePorts.find(2);
            int listened = ports.getFirst();
            int advertised = ports.getLast();
            String members =
                    "n1@127.0.0.1:%d,n2@%s,n3@%s"
                            .formatted(advertised, cluster.address("n2"), cluster.address("n3"));
            Newcomer moved =
                    Newcomer.of(
                            cluster,
                            "n1",
                            directory,
                            Map.of(
                                    "raft.port",
                                    "" + listened,
                                    "raft.advertise",
                                    "127.0.0.1:" + advertised,
                                    "cluster.members",
                                    members));
            assertThrows(TimeoutException.class, () -> moved.opening().get(8, TimeUnit.SECONDS));
            try (var _ = new Relay(advertised, listened);
                    moved) {
                Store local = moved.member().store().reading(Consistency.EVENTUAL);
                assertTrue(local.get("missed").isPresent(), "it opens once it has caught up");
            }
        }
    }

    /// Then there is no leader to change the configuration.
    @Test
    void allMoveAtOnce() {
        try (TestCluster cluster = TestCluster.of(3).electionTimeout(SHORT).start(directory)) {
            cluster.awaitLeader().store().put("key", Value.of(1));
            cluster.ids().forEach(cluster::stop);
            cluster.ids().forEach(cluster::move);
            cluster.restartAll();
            assertKnown(cluster);
            assertServes(cluster);
        }
    }

    /// A member at another's old address must neither accept nor acknowledge its entries.
    @Test
    void membersHaveEachOthersPlace() {
        try (TestCluster cluster = TestCluster.of(3).electionTimeout(SHORT).start(directory)) {
            cluster.awaitLeader().store().put("key", Value.of(1));
            cluster.ids().forEach(cluster::stop);
            cluster.swap("n1", "n2");
            cluster.swap("n2", "n3");
            cluster.restartAll();
            assertKnown(cluster);
            assertServes(cluster);
        }
    }

    @Test
    void aMachineIsReplacedUnderItsMembersName() {
        try (TestCluster cluster = TestCluster.of(3).electionTimeout(SHORT).start(directory)) {
            cluster.awaitLeader().store().put("key", Value.of(1));
            Cluster members = cluster.member("n2").cluster();
            members.remove("n1");
            cluster.stop("n1");
            try (Newcomer machine =
                    Newcomer.of(cluster, "n1", directory.resolve("new"), Map.of())) {
                members.add("n1", machine.address());
                assertEquals(3, members.members().size());
                assertEquals(
                        Value.of(1), machine.member().store().get("key").orElseThrow().value());
            }
        }
    }

    /// The member listens where it was, and its settings say something else.
    @Test
    void anAddressThatLeadsNowhereIsRefused() {
        try (TestCluster cluster = TestCluster.of(3).electionTimeout(SHORT).start(directory)) {
            cluster.awaitLeader();
            cluster.stop("n1");
            String nowhere = "127.0.0.1:" + FreePorts.find(1).getFirst();
            Settings settings =
                    RecoverTest.settings(cluster, "n1", true).toBuilder()
                            .set(ClusterSettings.ADVERTISE, nowhere)
                            .build();
            String why =
                    String.valueOf(
                            assertThrows(
                                            ConcordException.OpenFailed.class,
                                            () -> Concord.open(settings))
                                    .getMessage());
            String expected =
                    "the cluster knows n1 at "
                            + cluster.address("n1")
                            + ", raft.advertise says "
                            + nowhere
                            + ", and n";
            assertTrue(why.startsWith(expected), why);
            assertTrue(why.contains("correct raft.advertise"), why);
        }
    }

    private static void assertKnown(TestCluster cluster) {
        Map<String, String> addresses =
                cluster.ids().stream().collect(Collectors.toMap(id -> id, cluster::address));
        for (Concord member : cluster.members()) {
            Durable.await(() -> member.status().ready() && addresses.equals(addresses(member)));
        }
    }

    private static Map<String, String> addresses(Concord member) {
        return member.cluster().members().stream()
                .collect(Collectors.toMap(it -> it.id(), it -> it.address()));
    }

    private static void assertServes(TestCluster cluster) {
        List<Concord> members = cluster.members();
        for (Concord member : members) {
            Durable.await(() -> member.status().ready());
            member.store().put("key", Value.of(2));
            assertEquals(
                    Value.of(2),
                    member.store().reading(Consistency.STRONG).get("key").orElseThrow().value());
        }
    }
}
