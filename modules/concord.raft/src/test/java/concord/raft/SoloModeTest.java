package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Consistency;
import concord.core.Index;
import concord.core.Put;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.Written;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A standalone member writes its own log, partly on the application's threads.
class SoloModeTest {

    private static final Value ONE = Value.of(1);

    @TempDir Path directory;
    private final Set<Thread> appliers = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final AtomicLong keys = new AtomicLong();

    /// Applying pauses until this is complete.
    private volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

    private Concord open() {
        Settings settings =
                Settings.builder()
                        .set(Settings.NODE_ID, "n1")
                        .set(Settings.CLUSTER_NAME, "test")
                        .set(Settings.DATA_DIR, directory.resolve("n1"))
                        .set(Settings.COMPRESSION_MIN_BYTES, 256L << 20)
                        .set(Settings.OPERATION_TIMEOUT, Await.PATIENCE)
                        .build();
        return Concord.open(
                settings,
                List.of(event -> {
                    if (event instanceof Event.Committed) {
                        appliers.add(Thread.currentThread());
                        gate.join();
                    }
                }));
    }

    private void put(Store store) {
        String key = "key" + keys.incrementAndGet();
        acknowledged.put(key, store.put(key, ONE).revision());
    }

    @Test
    void anObserverThatFailsOnASyncStopsNothing() {
        Observer failing =
                new Observer() {
                    @Override
                    public void on(Event event) {}

                    @Override
                    public void logSynced(long nanos) {
                        throw new IllegalStateException("planted");
                    }
                };
        Settings settings = Settings.builder().set(Settings.DATA_DIR, directory).build();
        try (Concord member = Concord.open(settings, List.of(failing))) {
            assertEquals(1, member.store().put("a", ONE).revision());
        }
    }

    /// Starts writers that end when the member closes, and waits for some of their writes.
    private void startWriters(ExecutorService threads, int count, Store store) {
        for (int i = 0; i < count; i++) {
            var _ =
                    threads.submit(() -> {
                        while (true) {
                            put(store);
                        }
                    });
        }
        int before = acknowledged.size();
        Await.until("writes", () -> acknowledged.size() > before + 100 + 2 * count);
    }

    private void assertNothingLost(Store store) {
        Map<String, Long> expected = Map.copyOf(acknowledged);
        var _ = store.timeout(Await.PATIENCE).reading(Consistency.STRONG).get("key1");
        Store local = store.reading(Consistency.EVENTUAL);
        expected.forEach((key, revision) ->
                assertEquals(revision, local.get(key).orElseThrow().modRevision(), key));
    }

    @Test
    void aLoneCallerCommitsOnItsOwnThread() {
        try (Concord concord = open()) {
            Await.until(
                    "a direct commit",
                    () -> {
                        put(concord.store());
                        return appliers.contains(Thread.currentThread());
                    });
        }
    }

    @Test
    void asynchronousAndRecursiveWritesStayOffTheCallersThread() {
        try (Concord concord = open()) {
            Store store = concord.store();
            for (int i = 0; i < 20; i++) {
                store.async().put("a", ONE).join();
                var _ = store.put(Put.of("a", ONE).when(Condition.value(ONE)));
            }
            store.indexes().create(Index.of("n", "/n"));
            for (int i = 0; i < 20; i++) {
                put(store);
            }
        }
        assertEquals(List.of("concord-log"), appliers.stream().map(Thread::getName).toList());
    }

    @Test
    void writesOfOneThreadKeepTheirOrderOnBothPaths() {
        try (Concord concord = open()) {
            for (int i = 0; i < 200; i++) {
                var first = concord.store().async().put("a", ONE);
                long second = concord.store().put("a", ONE).revision();
                assertEquals(first.join().revision() + 1, second);
                put(concord.store());
            }
        }
    }

    @Test
    @Tag("long")
    void smallBatchesDoNotOvertakeLargeOnes() {
        Value fillsABatch = Value.raw(new byte[256 << 10]);
        List<CompletableFuture<Written>> writes = new ArrayList<>();
        try (Concord concord = open()) {
            gate = new CompletableFuture<Boolean>().completeOnTimeout(true, 1, TimeUnit.MINUTES);
            for (int i = 1; i <= 30_000; i++) {
                writes.add(
                        concord.store().async().put("key" + i, i % 5000 == 0 ? fillsABatch : ONE));
            }
            gate.complete(true);
            for (int i = 1; i <= writes.size(); i++) {
                assertEquals(i, writes.get(i - 1).join().revision());
                acknowledged.put("key" + i, (long) i);
            }
        }
        assertTrue(appliers.stream().map(Thread::getName).anyMatch("concord-apply"::equals));
        try (Concord concord = open()) {
            assertNothingLost(concord.store());
        }
    }

    @Test
    void closingUnderLoadLosesNothingAndReleasesEveryCaller() {
        for (int writers : List.of(1, 2, 50, 2000)) {
            try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                    Concord concord = open()) {
                startWriters(threads, writers, concord.store());
            }
        }
        try (Concord concord = open()) {
            assertNothingLost(concord.store());
            assertEquals(5, concord.status().term());
        }
    }

    @Test
    @Tag("long")
    void ratisContinuesTheLogAndGrowsToThreeMembersUnderLoad() {
        try (Concord alone = open()) {
            put(alone.store());
            for (int i = 0; i < 34; i++) { // more than a segment
                alone.store().put("large", Value.raw(new byte[1 << 20]));
            }
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                Concord alone = open()) {
            startWriters(threads, 2, alone.store());
        }
        try (var threads = Executors.newVirtualThreadPerTaskExecutor();
                TestCluster cluster = TestCluster.of(1).start(directory);
                Newcomer second = Newcomer.of(cluster, "n2", directory, Map.of());
                Newcomer third = Newcomer.of(cluster, "n3", directory, Map.of())) {
            Concord first = cluster.awaitLeader();
            startWriters(threads, 1, first.store());
            first.cluster().add("n2", second.address());
            first.cluster().add("n3", third.address());
            threads.shutdownNow();
            assertNothingLost(second.member().store());
            assertNothingLost(third.member().store());
        }
    }

    /// A crash right after a segment was created leaves it empty.
    @Test
    void anEmptyLastSegmentIsReplacedUnlessEntriesBeforeItAreMissing() throws IOException {
        Durable member = new Durable(directory);
        try (Concord concord = member.open()) {
            put(concord.store());
        }
        Files.move(member.openSegment(), member.log().resolve("log_0-1"));
        Path empty = Files.writeString(member.log().resolve("log_inprogress_5"), "RaftLog1");

        var refused = assertThrows(ConcordException.OpenFailed.class, member::open);
        assertTrue(
                String.valueOf(refused.getMessage()).contains("lacks the entries 2 to 4"),
                refused::toString);

        Files.move(empty, member.log().resolve("log_inprogress_2"));
        try (Concord concord = member.open()) {
            assertNothingLost(concord.store());
        }
    }
}
