package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Member;
import concord.core.Role;
import concord.core.Settings;
import concord.core.Value;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A member that never votes, in a cluster without the autopilot.
@Timeout(120)
class LearnerTest {

    private static final Map<String, String> LEARNER = Map.of("cluster.learner", "true");

    @TempDir Path directory;

    private TestCluster start(int members) {
        return Calm.cluster(members).start(directory);
    }

    private static void assertLearners(List<String> expected, Concord asked) {
        assertEquals(
                expected,
                asked.cluster().members().stream()
                        .filter(it -> it.role() == Role.LEARNER)
                        .map(Member::id)
                        .toList());
    }

    private static void assertSays(String part, Throwable failure) {
        assertTrue(String.valueOf(failure.getMessage()).contains(part), failure::toString);
    }

    @Test
    @Tag("long")
    void itStaysALearnerUnderAnotherLeaderAndAfterARestartAndSoDoesItsSuccessor() {
        try (TestCluster cluster = start(2);
                Newcomer third = Newcomer.of(cluster, "n3", directory, Map.of());
                Newcomer fourth = Newcomer.of(cluster, "n4", directory, Map.of())) {
            Concord follower =
                    cluster.member(
                            cluster.awaitLeader().status().node().equals("n1") ? "n2" : "n1");
            follower.cluster().addLearner("n3", third.address());
            third.member().store().put("before", Value.of(1));
            follower.cluster().transfer(follower.status().node());
            third.member().close();
            try (Concord again = Concord.open(third.member().settings())) {
                again.store().put("after", Value.of(2));
                assertLearners(List.of("n3"), again);
            }

            follower.cluster().replace("n3", "n4", fourth.address());
            assertTrue(fourth.member().store().get("after").isPresent());
            assertLearners(List.of("n4"), follower);
            assertEquals(List.of("n1", "n2"), follower.quorum().voters());
        }
    }

    @Test
    @Tag("long")
    void aMemberWithTheSettingIsNotAddedAsAVoterAndForgetsALostLeader() {
        try (TestCluster cluster = start(1);
                Newcomer second = Newcomer.of(cluster, "n2", directory, LEARNER)) {
            Concord leader = cluster.awaitLeader();
            assertSays(
                    "add --learner",
                    assertThrows(
                            ConcordException.InvalidRequest.class,
                            () -> leader.cluster().add("n2", second.address())));
            assertEquals(1, leader.cluster().members().size());

            leader.cluster().addLearner("n2", second.address());
            assertLearners(List.of("n2"), second.member());
            cluster.crash("n1");
            Await.until("no leader", () -> second.member().status().leader().isEmpty());
        }
    }

    @Test
    @Tag("long")
    void aVoterDoesNotStartWithTheSetting() {
        try (TestCluster cluster = start(2);
                Newcomer third = Newcomer.of(cluster, "n3", directory, Map.of())) {
            cluster.awaitLeader().cluster().add("n3", third.address());
            third.member().close();
            Map<String, String> same =
                    Map.of(
                            "cluster.learner",
                            "true",
                            "raft.port",
                            third.address().replaceAll(".*:", ""),
                            "cluster.members",
                            "n3@" + third.address());
            try (Newcomer again = Newcomer.of(cluster, "n3", directory, same)) {
                Throwable refusal = assertThrows(CompletionException.class, again::member);
                assertInstanceOf(ConcordException.OpenFailed.class, refusal.getCause());
                assertSays("n3 is a voter; turn it off", refusal);
            }
        }
    }

    @Test
    void aStandaloneStoreDoesNotStartWithTheSetting() {
        Settings alone =
                Settings.parse(Map.of("cluster.learner", "true", "data.dir", directory.toString()));
        assertSays(
                "cannot find the voters",
                assertThrows(ConcordException.OpenFailed.class, () -> Concord.open(alone)));
    }
}
