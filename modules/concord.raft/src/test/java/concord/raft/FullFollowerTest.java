package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Put;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.raft.config.RaftSettings;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A follower whose store takes half of its heap is frozen until it needs the leader's snapshot.
@Tag("long")
@Tag("faults")
@Timeout(600)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no signal that freezes a process")
class FullFollowerTest {
    private static final int VALUE_BYTES = 20_000;

    /// The values that share a sync.
    private static final int AT_ONCE = 10;

    @TempDir Path directory;

    private final Random random = new Random(1);

    @Test
    void itCatchesUpAndShowsNoEmptyStoreMeanwhile() throws Exception {
        List<Integer> ports = FreePorts.find(3);
        String members =
                "n1@127.0.0.1:%d,n2@127.0.0.1:%d,n3@127.0.0.1:%d"
                        .formatted(ports.get(0), ports.get(1), ports.get(2));
        List<String> arguments =
                List.of(
                        "-Xmx128m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        ChildJvm.path(ChildJvm.classes()),
                        Follower.class.getName(),
                        directory.toString(),
                        members);
        var follower = new FutureTask<>(() -> ChildJvm.run(arguments));
        Thread child = Thread.ofPlatform().start(follower);
        var second = new FutureTask<>(() -> open(directory, members, "n2"));
        Thread.ofPlatform().start(second);
        try (Concord n1 = open(directory, members, "n1");
                Concord _ = second.get()) {
            Store store = n1.store().timeout(Await.PATIENCE);
            Await.until("the follower", () -> store.get("pid").isPresent());
            n1.cluster().transfer("n1");
            int keys = fill(store);
            assertTrue(keys * (long) VALUE_BYTES > 58 << 20, keys + " keys");
            store.put("full", Value.of(1));
            Await.until("its stream", () -> store.get("streaming").isPresent());

            String pid = store.get("pid").orElseThrow().value().toString();
            signal("-STOP", pid);
            for (List<String> some :
                    IntStream.range(0, 4 * keys)
                            .mapToObj(i -> "k" + i % keys)
                            .gather(Gatherers.windowFixed(AT_ONCE))
                            .toList()) {
                Await.until("room in the history", () -> put(store, some));
            }
            store.put("done", Value.of(1));
            signal("-CONT", pid);

            String printed = follower.get();
            assertTrue(printed.contains("the stream has ended, and " + keys + " keys"), printed);
        } finally {
            child.interrupt();
            child.join();
        }
    }

    /// Fills the store to within a few values of its limit.
    private int fill(Store store) {
        int keys = 0;
        while (put(store, IntStream.range(keys, keys + AT_ONCE).mapToObj(i -> "k" + i).toList())) {
            keys += AT_ONCE;
        }
        for (int i = 0; i < 20; i++) {
            store.delete("k" + --keys);
        }
        return keys;
    }

    private Put noise(String key) {
        byte[] noise = new byte[VALUE_BYTES];
        random.nextBytes(noise);
        return Put.of(key, Value.raw(noise));
    }

    private boolean put(Store store, List<String> keys) {
        try {
            var _ = store.bulk(keys.stream().map(this::noise).toList());
            return true;
        } catch (ConcordException.Overloaded e) {
            return false;
        }
    }

    private static void signal(String name, String pid) throws IOException, InterruptedException {
        assertEquals(
                0, new ProcessBuilder("sh", "-c", "kill " + name + " " + pid).start().waitFor());
    }

    private static Concord open(Path directory, String members, String id) {
        String port = members.replaceFirst(".*" + id + "@[^:]*:([0-9]+).*", "$1");
        return Concord.open(
                Settings.builder()
                        .set(Settings.DATA_DIR, directory.resolve(id))
                        .set(Settings.NODE_ID, id)
                        .set(ClusterSettings.MEMBERS, members)
                        .set(ClusterSettings.PORT, Integer.parseInt(port))
                        .set(ClusterSettings.ELECTION_TIMEOUT, Duration.ofSeconds(2))
                        .set(ClusterSettings.OPEN_TIMEOUT, Await.PATIENCE)
                        .set(RaftSettings.SNAPSHOT_LOG_BYTES, 16L << 20)
                        .build());
    }

    /// Keeps a stream open, and reads until it has caught up.
    static final class Follower {
        private Follower() {}

        static void main(String[] arguments) {
            try (Concord member = open(Path.of(arguments[0]), arguments[1], "n3")) {
                Store store = member.store().timeout(Await.PATIENCE);
                Store local = store.reading(Consistency.EVENTUAL);
                store.put("pid", Value.of(ProcessHandle.current().pid()));
                try (Watcher full = local.watch(Watch.key("full"))) {
                    full.next();
                }
                try (Stream<Entry> all = store.stream(Range.all())) {
                    Iterator<Entry> entries = all.iterator();
                    entries.next();
                    var _ = store.async().put("streaming", Value.of(1));
                    while (local.get("done").isEmpty()) {
                        assertTrue(local.get("k0").isPresent());
                        LockSupport.parkNanos(1_000_000);
                    }
                    assertThrows(ConcordException.Unavailable.class, entries::next);
                }
                System.out.println(
                        "the stream has ended, and " + store.count(Range.prefix("k")) + " keys");
            }
        }
    }
}
