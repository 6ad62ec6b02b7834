package concord.multicast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.spi.Surroundings;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The Raft engine loads this module as a service and forms a cluster with it.
@Tag("long")
class MulticastClusterTest {

    private final List<Integer> ports = FreePorts.find(3);

    @TempDir Path directory;

    @Test
    @Timeout(120)
    void twoMembersFormOneClusterAndAreReadyOnlyWhileDiscoveryRuns() throws Exception {
        var isBroken = new AtomicBoolean();
        Surroundings surroundings =
                new Surroundings() {
                    @Override
                    public InstantSource wallClock() {
                        String thread = Thread.currentThread().getName();
                        if (isBroken.get() && thread.equals("concord-multicast")) {
                            throw new StackOverflowError();
                        }
                        return InstantSource.system();
                    }
                };
        var opening =
                CompletableFuture.supplyAsync(
                        () -> open(2, Surroundings.REAL), Thread::startVirtualThread);
        try (Concord first = open(1, surroundings);
                Concord second = opening.get()) {
            assertEquals(first.cluster().identity(), second.cluster().identity());

            isBroken.set(true);
            Await.until(
                    "discovery stops",
                    () -> first.status().problem().orElse("").contains("discovery has stopped"));
            assertFalse(first.status().ready());
        }
    }

    @Test
    void aRecoveryHearsAMemberThatHasMoved() throws Exception {
        var opening =
                CompletableFuture.supplyAsync(
                        () -> open(2, Surroundings.REAL), Thread::startVirtualThread);
        try (Concord first = open(1, Surroundings.REAL);
                Concord second = opening.get()) {
            first.store().put("key", "value");
            second.store().put("key", "value");
        }
        Settings moved =
                settings(2).toBuilder()
                        .set(ClusterSettings.PORT, FreePorts.find(1).getFirst())
                        .build();
        try (Concord _ = Concord.open(moved)) {
            var refusal =
                    assertThrows(
                            ConcordException.ConditionFailed.class,
                            () -> Concord.recover(settings(1), Set.of("n2")));
            assertTrue(refusal.toString().contains("member n2 answers"), refusal::toString);
        }
        assertEquals(1, Concord.recover(settings(1), Set.of("n2")).keys());
    }

    private Concord open(int number, Surroundings surroundings) {
        return Concord.open(settings(number), List.of(), surroundings);
    }

    private Settings settings(int number) {
        return Settings.parse(
                Map.of(
                        "node.id",
                        "n" + number,
                        "data.dir",
                        directory.resolve("n" + number).toString(),
                        "raft.port",
                        ports.get(number).toString(),
                        "cluster.discovery",
                        "multicast",
                        "cluster.multicast-group",
                        "239.255.70.72:" + ports.getFirst(),
                        "cluster.secret",
                        "a-secret-of-the-test",
                        "cluster.bootstrap-expect",
                        "2"));
    }
}
