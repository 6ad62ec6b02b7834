package concord.raft.replication.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Store;
import concord.core.Value;
import concord.raft.Brakes;
import concord.raft.Calm;
import concord.raft.Relay;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Leaders that an election timeout would replace late, or never. The simulator has the variants.
@Timeout(120)
@Tag("long")
class FaultyLeaderTest {

    private static final Value LARGE = Value.of("x".repeat(4096));

    private final Map<String, Brakes> brakes = new ConcurrentHashMap<>();
    @TempDir Path directory;

    private Brakes brakes(String id) {
        return brakes.computeIfAbsent(id, _ -> new Brakes());
    }

    private RelayedCluster braked() throws IOException {
        return RelayedCluster.start(
                directory,
                plan ->
                        plan.electionTimeout(Duration.ofSeconds(2))
                                .observers(id -> List.of(brakes(id))));
    }

    private void releaseBrakes() {
        brakes.values().forEach(Brakes::release);
    }

    private static Store patient(Concord member) {
        return member.store().timeout(Duration.ofSeconds(60));
    }

    @Test
    void aLeaderThatNobodyCanCallHandsOver() throws IOException {
        try (var cluster = RelayedCluster.start(directory, Map.of())) {
            Concord leader = cluster.leader();
            Concord follower = cluster.follower();
            cluster.relay(leader).close();
            cluster.relay(leader).reset();

            patient(follower).put("key", Value.of(1));

            assertNotEquals(leader.status().node(), follower.status().leader().orElseThrow());
        }
    }

    @Test
    void aLeaderThatGetsNoLargePacketHandsOver() throws IOException {
        try (var cluster = RelayedCluster.start(directory, Map.of())) {
            Concord follower = cluster.follower();
            cluster.relay(cluster.leader()).loseLarge();

            patient(follower).put("key", LARGE);

            assertEquals(LARGE, follower.store().get("key").orElseThrow().value());
        }
    }

    @Test
    void noMemberIsReadyWhileNoneCouldCommit() throws IOException {
        try (var cluster = RelayedCluster.start(directory, Map.of("raft.election-timeout", "2s"))) {
            Concord leader = cluster.leader();
            long term = leader.status().term();
            cluster.relays().values().forEach(Relay::loseLarge);

            assertThrows(
                    ConcordException.Timeout.class,
                    () -> leader.store().timeout(Duration.ofSeconds(1)).put("key", LARGE));

            Await.until(
                    () -> "no ready member",
                    Duration.ofSeconds(60),
                    () ->
                            cluster.members().members().stream()
                                    .noneMatch(it -> it.status().ready()));
            assertEquals(term, leader.status().term());
        }
    }

    /// One follower has no entry of the leader's term, so the election is left to the timeouts. The
    /// faulty member has the shortest of those, and the longest log.
    @Test
    void aLeaderThatHasSteppedDownLetsAnotherWin() throws IOException {
        try (var cluster =
                RelayedCluster.start(
                        directory,
                        plan ->
                                plan.electionTimeout(Duration.ofMillis(1_500))
                                        .set("n1", "raft.election-timeout", "1s"))) {
            Concord faulty = cluster.members().member("n1");
            Concord sound = cluster.members().member("n2");
            Relay toLagging = cluster.relay(cluster.members().member("n3"));
            cluster.leader().cluster().transfer("n2");
            toLagging.loseLargeFrom("n1", "n2");
            patient(sound).put("key", LARGE);
            sound.cluster().transfer("n1");
            patient(sound).put("key", Value.of(1));
            long term = faulty.status().term();
            toLagging.loseLargeFrom("n1");
            cluster.relay(sound).loseLargeFrom("n1");

            patient(sound).put("key", LARGE);

            assertEquals(term + 1, sound.status().term());
        }
    }

    /// The leader sends the entry again and again, and each copy draws a receipt.
    @Test
    void aLeaderIsNotReadyWhileItRepeatsALargeEntry() throws Exception {
        try (var cluster = braked();
                AutoCloseable _ = this::releaseBrakes) {
            Concord leader = cluster.leader();
            cluster.members().awaitApplied();
            cluster.members().ids().stream()
                    .filter(id -> !id.equals(leader.status().node()))
                    .forEach(id -> brakes(id).hold(Brakes.On.SYNC));

            var _ = patient(leader).async().put("key", Value.raw(new byte[64 << 10]));

            Await.until(
                    () -> "a problem in " + leader.status(),
                    Duration.ofSeconds(30),
                    () -> !leader.status().ready());
        }
    }

    /// The leader commits over the connections that it has. A successor could open none to it, and
    /// so would depend on the member that hangs.
    @Test
    void aLeaderDoesNotYieldToAMajorityWithAMemberThatHangs() throws Exception {
        try (var cluster = braked();
                AutoCloseable _ = this::releaseBrakes) {
            Concord leader = cluster.leader();
            Concord hanging = cluster.follower();
            patient(hanging).put("key", Value.of(1));
            cluster.members().awaitApplied();
            long term = leader.status().term();
            cluster.relay(leader).refuse();
            brakes(hanging.status().node()).hold(Brakes.On.APPLY);
            patient(leader).put("key", Value.of(2));

            var _ = patient(hanging).async().put("key", Value.of(3));

            Await.until(
                    "the third trial",
                    () -> cluster.relay(leader).refused() > 4 || leader.status().term() > term);
            assertEquals(term, leader.status().term());
        }
    }

    /// The write ends before the first election timeout would.
    @Test
    void aDeadLeaderIsReplacedWithoutAnElectionTimeout() {
        try (TestCluster cluster = Calm.ledByN1().start(directory)) {
            Concord leader = cluster.awaitLeader();
            long term = leader.status().term();
            leader.store().put("key", Value.of(1));
            cluster.awaitApplied();

            cluster.crash(leader.status().node());

            Concord survivor = cluster.members().getFirst();
            survivor.store().timeout(Duration.ofSeconds(20)).put("key", Value.of(2));
            assertEquals(term + 1, survivor.status().term());
        }
    }
}
