package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.Served;
import concord.core.Changes;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Put;
import concord.core.Range;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.recipe.Counter;
import concord.core.recipe.Lock;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A client of three members, whose servers stop while it works.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class FailoverTest {

    private static final int WRITERS = 4;
    private static final int WRITES = 250;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir Path directory;

    @Test
    void allThatIsAcknowledgedIsThereOnceWhenTheLeaderGoes() throws Exception {
        try (TestCluster cluster = calmCluster()) {
            cluster.awaitLeader();
            Map<String, Served> servers = new TreeMap<>();
            for (String id : cluster.ids()) {
                servers.put(id, Served.over(cluster.member(id)));
            }
            String leader = cluster.awaitLeader().status().node();
            Served first = Objects.requireNonNull(servers.remove(leader));
            // List the leader first, so that it is in use when it stops.
            List<String> addresses = new ArrayList<>(List.of(first.address()));
            servers.values().forEach(server -> addresses.add(server.address()));
            try (Client client =
                    Client.builder(String.join(",", addresses)).timeout(PATIENCE).connect()) {
                AtomicInteger written = new AtomicInteger();
                try (Watcher watcher = client.store().watch(Watch.prefix("own/"));
                        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                    List<Future<List<Long>>> writers = new ArrayList<>();
                    for (int i = 0; i < WRITERS; i++) {
                        String key = "own/" + i;
                        writers.add(threads.submit(() -> write(client.store(), key, written)));
                    }
                    Future<List<Long>> heard = threads.submit(() -> hear(watcher));
                    Await.until("a quarter", () -> written.get() >= WRITERS * WRITES / 4);
                    first.close();
                    Await.until("half", () -> written.get() >= WRITERS * WRITES / 2);
                    cluster.crash(leader);
                    List<Long> acknowledged = new ArrayList<>();
                    for (Future<List<Long>> writer : writers) {
                        acknowledged.addAll(writer.get());
                    }
                    assertEquals(acknowledged.stream().sorted().toList(), heard.get());
                }
                Store store = client.store().reading(Consistency.STRONG);
                for (int i = 0; i < WRITERS; i++) {
                    assertEquals(WRITES, store.get("own/" + i).orElseThrow().version());
                }
            } finally {
                first.close();
                servers.values().forEach(Served::close);
            }
        }
    }

    /// A busy machine would cause elections at the default timeout.
    private TestCluster calmCluster() {
        return TestCluster.of(3)
                .electionTimeout(Duration.ofSeconds(2))
                .set("limits.operation-timeout", "1m")
                .start(directory);
    }

    private static List<Long> write(Store store, String key, AtomicInteger written) {
        List<Long> revisions = new ArrayList<>();
        for (int i = 0; i < WRITES; i++) {
            revisions.add(store.put(key, Value.of(i)).revision());
            written.incrementAndGet();
        }
        return revisions;
    }

    private static List<Long> hear(Watcher watcher) {
        List<Long> revisions = new ArrayList<>();
        while (revisions.size() < WRITERS * WRITES) {
            Changes changes = watcher.poll(PATIENCE).orElseThrow();
            revisions.add(changes.revision());
        }
        return revisions;
    }

    /// The other members may lag, and must catch up to the revision.
    @Test
    void aListGoesOnAtAnotherMember() throws Exception {
        try (TestCluster cluster = calmCluster()) {
            Concord leader = cluster.awaitLeader();
            List<Served> servers = new ArrayList<>(List.of(Served.over(leader)));
            for (String id : cluster.ids()) {
                if (!id.equals(leader.status().node())) {
                    servers.add(Served.over(cluster.member(id)));
                }
            }
            String addresses = String.join(",", servers.stream().map(Served::address).toList());
            Value value = Value.of("x".repeat(4_000));
            List<String> expected = new ArrayList<>();
            for (int i = 0; i < 1_000; i++) {
                expected.add("k/%04d".formatted(i));
            }
            for (int i = 0; i < 1_000; i += 100) {
                var _ =
                        leader.store()
                                .bulk(
                                        expected.subList(i, i + 100).stream()
                                                .map(key -> Put.of(key, value))
                                                .toList());
            }
            try (Client client = Client.builder(addresses).timeout(PATIENCE).connect();
                    Stream<Entry> stream =
                            client.store().reading(Consistency.EVENTUAL).stream(Range.all())) {
                List<String> listed = new ArrayList<>();
                for (Iterator<Entry> entries = stream.iterator(); entries.hasNext(); ) {
                    listed.add(entries.next().key().toString());
                    if (listed.size() == 1) {
                        leader.store().delete("k/0500");
                        servers.getFirst().close();
                    }
                }
                assertEquals(expected, listed);
            } finally {
                servers.forEach(Served::close);
            }
        }
    }

    @Test
    void recipesWorkOverClients() throws Exception {
        try (Concord concord = Concord.inMemory();
                Served server = Served.over(concord);
                Client one = Client.builder(server.address()).timeout(PATIENCE).connect();
                Client other = Client.builder(server.address()).timeout(PATIENCE).connect()) {
            Counter counter = new Counter(one.store(), "visits");
            counter.add(2);
            assertEquals(3, new Counter(other.store(), "visits").add(1));
            Lock here = new Lock(one.store(), "nightly", Duration.ofSeconds(10));
            Lock there = new Lock(other.store(), "nightly", Duration.ofSeconds(10));
            long token;
            try (Lock.Held held = here.acquire(PATIENCE).orElseThrow()) {
                token = held.token();
                assertTrue(there.acquire(Duration.ofMillis(50)).isEmpty());
            }
            try (Lock.Held held = there.acquire(PATIENCE).orElseThrow()) {
                assertTrue(held.token() > token);
            }
            Lock.Held held = here.acquire(PATIENCE).orElseThrow();
            Thread waiter = Thread.ofVirtual().start(() -> there.acquire(PATIENCE));
            Await.until("queued", () -> one.store().count(Range.prefix("locks/")) == 2);
            waiter.interrupt();
            waiter.join();
            Thread.currentThread().interrupt(); // as a task that is cancelled
            held.close();
            assertTrue(Thread.interrupted());
            assertEquals(List.of(), one.store().leases().list());
            assertEquals(1, one.cluster().members().size());
            assertThrows(
                    ConcordException.NotFound.class,
                    () -> one.cluster().replace("absent", "n2", "127.0.0.1:1"),
                    "nobody comes in the place of nobody");
            assertTrue(other.status().ready());
        }
    }
}
