package concord.raft.replication.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Consistency;
import concord.core.Store;
import concord.core.Value;
import concord.raft.Relay;
import concord.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// A large entry that makes progress arrives, and is sent once. Its member stays ready. The link is
/// much slower than the supported one, so that small values take as long as large ones do there.
@Tag("long")
@Tag("faults")
@Isolated("a pause of the JVM looks like a dead link, and causes a second copy")
class SlowLinkTest {

    private static final int BYTES = 200 << 10;

    /// Longer than the timeouts of the route, the appender and the watchdog.
    private static final int SECONDS = 7;

    @TempDir Path directory;

    @Test
    void aLargeWriteThroughTheLeaderIsSentOnce() throws IOException {
        try (RelayedCluster cluster = RelayedCluster.start(directory, Map.of())) {
            assertSentOnce(cluster, cluster.leader());
        }
    }

    @Test
    void aLargeWriteThroughAFollowerIsSentOnce() throws IOException {
        try (RelayedCluster cluster = RelayedCluster.start(directory, Map.of())) {
            assertSentOnce(cluster, cluster.follower());
        }
    }

    private static void assertSentOnce(RelayedCluster cluster, Concord through) {
        Store store = through.store().timeout(Await.PATIENCE).reading(Consistency.STRONG);
        store.put("first", Value.of(1));
        cluster.relays().values().forEach(it -> it.limit(BYTES / SECONDS));

        var write = store.async().put("large", Value.raw(new byte[BYTES]));
        Await.until(
                "the write",
                () -> {
                    assertEquals("", through.status().problem().orElse(""));
                    return write.isDone();
                });
        write.join();

        cluster.relays().values().forEach(it -> it.limit(Long.MAX_VALUE));
        store.put("last", Value.of(1)); // behind any copies
        cluster.members().awaitApplied();
        for (Relay relay : cluster.relays().values()) {
            assertTrue(relay.carried() < 2 * BYTES, relay.carried() + " bytes");
        }
    }
}
