package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Consistency;
import concord.core.Key;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.testkit.Await;
import concord.testkit.FaultyNetwork;
import concord.testkit.FreePorts;
import concord.testkit.TestCluster;
import concord.testkit.TestSurroundings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `backup.restore-if-empty` on durable members.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RestoreIfEmptyTest {

    private static final long NEW_HISTORY = 1L << 40;

    private final FaultyNetwork network = new FaultyNetwork();
    private final AtomicInteger restores = new AtomicInteger();
    private final CompletableFuture<String> victim = new CompletableFuture<>();
    private volatile String leader = "";
    private volatile long skippedNanos;

    @TempDir Path directory;

    private Path backups() {
        return directory.resolve("backups");
    }

    private Value backUp(int bytes) {
        byte[] content = new byte[bytes];
        new Random(1).nextBytes(content);
        Settings settings =
                Settings.builder()
                        .set(Settings.CLUSTER_NAME, "test")
                        .set(Settings.BACKUP_DIR, backups())
                        .build();
        try (Concord lost = Concord.inMemory(settings)) {
            lost.store().put("key", Value.raw(content));
            lost.backups().create();
        }
        return Value.raw(content);
    }

    private void count(Event event) {
        if (event instanceof Event.BackupRestored) {
            restores.incrementAndGet();
        }
    }

    @Test
    void aStandaloneMemberRestoresOnceEvenIfAllKeysAreDeleted() {
        Value saved = backUp(10);
        Settings settings =
                Settings.builder()
                        .set(Settings.CLUSTER_NAME, "test")
                        .set(Settings.DATA_DIR, directory.resolve("data"))
                        .set(Settings.BACKUP_DIR, backups())
                        .set(Settings.BACKUP_RESTORE_IF_EMPTY, true)
                        .build();
        try (Concord concord = Concord.open(settings)) {
            assertEquals(saved, concord.store().get("key").orElseThrow().value());
            assertTrue(concord.store().delete(Key.of("key")).revision() > NEW_HISTORY);
        }
        try (Concord concord = Concord.open(settings)) {
            assertEquals(0, concord.status().keys());
        }
    }

    @Test
    @Tag("long")
    void aClusterRestoresOnceAndNotWhenAMemberRestarts() {
        Value saved = backUp(10);
        try (TestCluster cluster =
                TestCluster.of(3)
                        .set("backup.dir", backups().toString())
                        .set("backup.restore-if-empty", "true")
                        .observers(_ -> List.of(this::count))
                        .start(directory)) {
            for (Concord member : cluster.members()) {
                assertEquals(
                        saved,
                        member.store()
                                .reading(Consistency.EVENTUAL)
                                .get("key")
                                .orElseThrow()
                                .value());
            }
            Store store = cluster.awaitLeader().store().timeout(Await.PATIENCE);
            assertTrue(store.delete(Key.of("key")).revision() > NEW_HISTORY);
            cluster.stop("n2");
            assertTrue(cluster.restart("n2").store().timeout(Await.PATIENCE).get("key").isEmpty());
            assertEquals(1, restores.get());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void theOthersFinishIfTheLeaderOrTheRestoringMemberIsCutOff(boolean cutsLeader) {
        Value saved = backUp(8 << 20);
        List<Integer> ports = FreePorts.find(3);
        Map<String, CompletableFuture<Concord>> opening = new TreeMap<>();
        for (int i = 0; i < 3; i++) {
            opening.put("n" + i, begin(i, ports, cutsLeader));
        }
        CompletableFuture<Concord> late =
                opening.getOrDefault(victim.join(), new CompletableFuture<>());
        List<CompletableFuture<Concord>> others =
                opening.keySet().stream()
                        .filter(it -> !it.equals(victim.join()))
                        .map(opening::get)
                        .toList();
        try {
            Await.until("another member leads", () -> !leader.equals(victim.join()));
            skippedNanos = Duration.ofSeconds(61).toNanos(); // the abandoned restore expires
            others.forEach(CompletableFuture::join);
            assertFalse(late.isDone());
            Store store = others.getFirst().join().store().timeout(Await.PATIENCE);
            assertEquals(saved, store.get("key").orElseThrow().value());
            assertTrue(store.put("key", Value.of("later")).revision() > NEW_HISTORY);

            network.heal();
            Store healed = late.join().store().timeout(Await.PATIENCE).reading(Consistency.STRONG);
            assertEquals(Value.of("later"), healed.get("key").orElseThrow().value());
            assertEquals(1, restores.get());
        } finally {
            network.heal();
            opening.values().stream().map(CompletableFuture::join).toList().forEach(Concord::close);
        }
    }

    /// Cuts a member off once any has sent some pieces of the backup.
    private CompletableFuture<Concord> begin(int number, List<Integer> ports, boolean cutsLeader) {
        String id = "n" + number;
        AtomicInteger sent = new AtomicInteger();
        Observer observer =
                event -> {
                    count(event);
                    if (event instanceof Event.LeaderChanged changed) {
                        leader = changed.leader();
                    } else if (event instanceof Event.Committed
                            && sent.incrementAndGet() == 12
                            && victim.complete(cutsLeader ? leader : id)) {
                        network.isolate(victim.join());
                    }
                };
        Settings settings =
                Settings.parse(
                        Map.of(
                                "node.id", id,
                                "cluster.name", "test",
                                "cluster.members",
                                        IntStream.range(0, 3)
                                                .mapToObj(
                                                        i -> "n" + i + "@127.0.0.1:" + ports.get(i))
                                                .collect(Collectors.joining(",")),
                                "raft.port", ports.get(number).toString(),
                                "data.dir", directory.resolve(id).toString(),
                                "backup.dir", backups().toString(),
                                "backup.restore-if-empty", "true"));
        var surroundings =
                new TestSurroundings(
                        InstantSource.system(), () -> System.nanoTime() + skippedNanos, network);
        return CompletableFuture.supplyAsync(
                () -> Concord.open(settings, List.of(observer), surroundings),
                Thread.ofPlatform()::start);
    }
}
