package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Consistency;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.raft.disk.directory.Identity;
import concord.testkit.FreePorts;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// While `n2` is down, `n1` and `n3` acknowledge a write. Then the volume of `n3` is put back, and
/// `n2` and `n3` serve until their logs are compacted. Only `n1` has the write when it returns.
@Tag("long")
@Timeout(120)
class SnapshotOfAnotherHistoryTest {

    private final Path directory;
    @AutoClose private final TestCluster cluster;
    private final long written;

    SnapshotOfAnotherHistoryTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        cluster =
                TestCluster.of(3)
                        .set("snapshot.log-bytes", "1MiB")
                        .set("compression.min-bytes", "256MiB")
                        .start(directory.resolve("cluster"));
        cluster.awaitLeader().cluster().transfer("n1");
        cluster.stop("n2");
        // The copy is not atomic, so n3 must have begun the segment of this term before it.
        store("n1").put("shared", Value.of(0));
        Path volume = Directories.copy(cluster.directory("n3"), directory.resolve("volume"));
        // The second history begins with a few elections, which this one outlasts.
        for (int i = 0; i < 10; i++) {
            store("n1").put("acknowledged", Value.of(i));
        }
        written = cluster.member("n1").status().commitIndex();
        Durable.await(() -> indexOfN3AtN1() >= written);

        cluster.network().isolate("n1");
        cluster.stop("n3");
        Directories.putBack(volume, cluster.directory("n3"));
        cluster.restartAll();
        cluster.member("n2").cluster().transfer("n2");
    }

    private long indexOfN3AtN1() {
        try {
            var known = Identity.summary(cluster.directory("n1")).get().orElseThrow().sightings();
            return known.containsKey("n3") ? known.get("n3").index() : -1;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aMemberStopsIfTheSnapshotContradictsItsCommits() throws IOException {
        cluster.stop("n1");
        compact();

        cluster.network().forget();
        cluster.network().heal();
        var start = CompletableFuture.runAsync(() -> cluster.restart("n1"));

        Path mark = cluster.directory("n1").resolve("diverged");
        Durable.await(() -> Files.exists(mark));
        start.exceptionally(_ -> null).join();
        assertTrue(Files.readString(mark).contains("may hold the only copy"));
        assertFalse(Files.exists(kept()));
        cluster.close();
        Files.delete(mark);
        assertHasTheWrite(cluster.directory("n1"));
    }

    @Test
    void aMemberKeepsItsFilesIfTheSnapshotIsItsFirstNews() throws IOException {
        electAgain("n3", "n2");
        compact();

        cluster.network().forget();
        cluster.network().heal();

        assertKept();
    }

    /// The alarm tells the operator to stop the copy.
    @Test
    void aMemberKeepsItsFilesIfTheCopyHasStoppedMeanwhile() throws IOException {
        electAgain("n3");
        compact();
        cluster.network().forget();
        cluster.network().heal();
        Durable.await(() -> !cluster.member("n1").alarms().isEmpty());
        assertFalse(Files.exists(kept()));

        cluster.stop("n3");

        assertKept();
    }

    /// Begins terms after the end of the first history, so that no snapshot contradicts that.
    private void electAgain(String... leaders) {
        while (cluster.member("n2").status().commitIndex() <= written + 10) {
            store("n2").put("second", Value.of(0));
        }
        Stream.of(leaders).forEach(cluster.member("n2").cluster()::transfer);
    }

    private void compact() {
        Durable.await(() -> {
            Durable.fill(store("n2"), "k", 10, 256 << 10);
            store("n2").compact(store("n2").put("second", Value.of(1)).revision());
            return Stream.of("n2", "n3").allMatch(it -> logStart(it) > written + 10);
        });
    }

    private long logStart(String member) {
        return Durable.list(new Durable(cluster.directory(member)).log()).stream()
                .map(it -> it.getFileName().toString())
                .filter(it -> it.startsWith("log_"))
                .mapToLong(it -> Long.parseLong(it.replaceAll("\\D*(\\d+).*", "$1")))
                .min()
                .orElse(-1);
    }

    /// The member follows the leader, and its alarm lasts until the operator takes the files.
    private void assertKept() throws IOException {
        Store local = store("n1").reading(Consistency.EVENTUAL);
        Durable.await(() -> local.get("second").isPresent());
        assertTrue(local.get("acknowledged").isEmpty());
        assertEquals(1, alarmsAboutKept().size());

        Path taken = Files.move(kept(), directory.resolve("taken"));
        Durable.await(() -> alarmsAboutKept().isEmpty());
        cluster.close();
        assertHasTheWrite(taken);
    }

    private List<String> alarmsAboutKept() {
        return cluster.member("n1").alarms().stream()
                .filter(it -> it.contains(kept().toString()))
                .toList();
    }

    private Path kept() {
        return cluster.directory("n1").resolve("kept");
    }

    private Store store(String member) {
        return cluster.member(member).store().timeout(Duration.ofSeconds(20));
    }

    private static void assertHasTheWrite(Path data) {
        int port = FreePorts.find(1).getFirst();
        Settings settings =
                Settings.parse(
                        Map.of(
                                "node.id",
                                "n1",
                                "cluster.name",
                                "test",
                                "data.dir",
                                data.toString(),
                                "raft.host",
                                "127.0.0.1",
                                "raft.port",
                                "" + port,
                                "cluster.members",
                                "n1@127.0.0.1:" + port));
        Concord.recover(settings, Set.of("*"));
        try (Concord recovered = Concord.open(settings)) {
            assertEquals(Value.of(9), recovered.store().get("acknowledged").orElseThrow().value());
        }
    }
}
