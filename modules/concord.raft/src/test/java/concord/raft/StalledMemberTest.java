package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.Role;
import concord.core.Settings;
import concord.core.Value;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Members that answer, while their disk or their state machine hangs.
@Tag("long")
@Timeout(120)
class StalledMemberTest {
    private final Map<String, Brakes> brakes = new ConcurrentHashMap<>();
    @TempDir Path directory;

    private Brakes brakes(String id) {
        return brakes.computeIfAbsent(id, _ -> new Brakes());
    }

    private TestCluster three() {
        return TestCluster.of(3)
                .electionTimeout(Duration.ofSeconds(1))
                .observers(id -> List.of(brakes(id)))
                .start(directory);
    }

    private void releaseAll() {
        brakes.values().forEach(Brakes::release);
    }

    private static CompletableFuture<?> put(Concord member) {
        return CompletableFuture.runAsync(
                () -> member.store().timeout(Duration.ofSeconds(30)).put("key", Value.of(1)),
                Thread.ofPlatform()::start);
    }

    private static void awaitOverdue(Concord member) {
        Await.until(
                () -> "an overdue step in " + member.status(),
                Duration.ofSeconds(30),
                () -> member.status().problem().orElse("").contains("is overdue"));
        assertFalse(member.status().ready());
    }

    @ParameterizedTest
    @EnumSource
    void aLeaderHandsOverUntilItWorksAgain(Brakes.On work) throws Exception {
        try (TestCluster cluster = three();
                AutoCloseable _ = this::releaseAll) {
            Concord leader = cluster.awaitLeader();
            String id = leader.status().node();
            Concord other =
                    cluster.members().stream()
                            .filter(it -> !it.equals(leader))
                            .findAny()
                            .orElseThrow();
            brakes(id).hold(work);

            put(other).join();
            awaitOverdue(leader);
            Await.until("another leader", () -> leader.status().role() != Role.LEADER);
            Await.until("its absence", () -> other.quorum().missing().equals(List.of(id)));
            assertEquals(0, other.quorum().tolerance());

            brakes(id).release();
            Await.until(
                    "its return", () -> leader.status().ready() && other.quorum().tolerance() == 1);
        }
    }

    @Test
    void slowDisksOnAllMembersCauseNoElection() throws Exception {
        try (TestCluster cluster = three();
                AutoCloseable _ = this::releaseAll) {
            Concord leader = cluster.awaitLeader();
            cluster.awaitApplied();
            String id = leader.status().node();
            long term = leader.status().term();
            brakes.values().forEach(it -> it.hold(Brakes.On.SYNC));
            CompletableFuture<?> write = put(leader);
            cluster.members().forEach(StalledMemberTest::awaitOverdue);

            cluster.ids().stream().filter(it -> !it.equals(id)).forEach(it -> brakes(it).release());
            assertThrows(TimeoutException.class, () -> write.get(3, TimeUnit.SECONDS));
            brakes(id).release();
            write.join();
            assertEquals(term, cluster.awaitLeader().status().term());
        }
    }

    @Test
    void aStandaloneMemberIsNotReady() throws Exception {
        Settings settings = Settings.builder().set(Settings.DATA_DIR, directory).build();
        try (Concord member = Concord.open(settings, List.of(brakes("solo")));
                AutoCloseable _ = this::releaseAll) {
            brakes("solo").hold(Brakes.On.SYNC);
            CompletableFuture<?> write = put(member);
            awaitOverdue(member);
            brakes("solo").release();
            write.join();
            Await.until("its return", () -> member.status().ready());
        }
    }
}
