package concord.raft.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Consistency;
import concord.core.Store;
import concord.core.Value;
import concord.raft.Durable;
import concord.testkit.TestCluster;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.grpc.util.StreamObserverWithTimeout;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.TimeDuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sending a snapshot must not cost the leader its heap.
@Tag("long")
class SnapshotTransferTest {

    @TempDir Path directory;

    @Test
    void aChunkIsReleasedOnceItIsSent() {
        StreamObserver<byte[]> stream =
                StreamObserverWithTimeout.newInstance(
                        "test",
                        _ -> "a chunk",
                        () -> TimeDuration.valueOf(1, TimeUnit.HOURS),
                        1,
                        _ -> new Discarding());
        WeakReference<byte[]> chunk = send(stream);
        System.gc();
        assertTrue(chunk.refersTo(null));
    }

    private static WeakReference<byte[]> send(StreamObserver<byte[]> stream) {
        byte[] chunk = new byte[1];
        stream.onNext(chunk);
        return new WeakReference<>(chunk);
    }

    @Test
    void aFollowerIsSentNoSnapshotUntilItIsBack() {
        Logger appenders = Logger.getLogger(GrpcLogAppender.class.getName());
        Queue<String> warnings = new ConcurrentLinkedQueue<>();
        try (TestCluster cluster =
                TestCluster.of(3)
                        .set("snapshot.log-bytes", "1MiB")
                        .set("compression.min-bytes", "256MiB")
                        .start(directory)) {
            Concord leader = cluster.awaitLeader();
            String down = leader.status().node().equals("n1") ? "n2" : "n1";
            String id = leader.cluster().identity().id();
            String group = id.substring(id.lastIndexOf('-') + 1).toUpperCase(Locale.ROOT);
            appenders.setLevel(Level.FINE); // the lines of a retry are routine
            appenders.setFilter(
                    line -> !line.getMessage().contains(group) || warnings.add(line.getMessage()));
            cluster.stop(down);
            Store store = leader.store().timeout(Duration.ofSeconds(20));
            store.put("missed", Value.of(1));
            // A new term starts a new segment, which saves filling the first.
            leader.cluster().transfer(leader.status().node().equals("n3") ? "n2" : "n3");
            Durable.await(() -> {
                Durable.fill(store, "k", 10, 64 << 10);
                store.compact(store.put("last", Value.of(1)).revision());
                return isPurged(cluster.directory(cluster.awaitLeader().status().node()));
            });
            warnings.clear();
            Durable.await(() -> warnings.size() >= 3);
            assertEquals(List.of(), with("Failed InstallSnapshot", warnings));

            Store back = cluster.restart(down).store().timeout(Duration.ofSeconds(20));
            assertTrue(back.reading(Consistency.STRONG).get("missed").isPresent());
        } finally {
            appenders.setFilter(null);
            appenders.setLevel(null);
        }
    }

    private static boolean isPurged(Path data) {
        return Durable.list(new Durable(data).log()).stream()
                .noneMatch(
                        file -> file.getFileName().toString().matches("log_(inprogress_0|0-.*)"));
    }

    private static List<String> with(String phrase, Queue<String> lines) {
        return lines.stream().filter(line -> line.contains(phrase)).toList();
    }

    private static final class Discarding implements StreamObserver<byte[]> {
        @Override
        public void onNext(byte[] chunk) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
