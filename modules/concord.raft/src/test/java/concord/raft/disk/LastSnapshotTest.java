package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.spi.Event;
import concord.core.spi.Image;
import concord.core.spi.Machine;
import concord.core.spi.Position;
import concord.raft.Durable;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The snapshot that a member writes when it is closed.
class LastSnapshotTest {

    @TempDir Path directory;

    /// The log has all of it, so nothing has failed.
    @Test
    void aSnapshotThatTakesTooLongIsAbandonedSilently() throws IOException {
        Queue<Event> events = new ConcurrentLinkedQueue<>();
        Machine machine =
                (Machine)
                        Proxy.newProxyInstance(
                                Machine.class.getClassLoader(),
                                new Class<?>[] {Machine.class},
                                (_, _, _) -> new Endless());
        Path group = directory.resolve("group");
        try (RaftStorage storage =
                StoredMembership.storage(group, RaftStorage.StartupOption.FORMAT)) {
            Snapshots snapshots =
                    new Snapshots(
                            machine,
                            events::add,
                            Long.MAX_VALUE,
                            0,
                            new DiskSpace(directory, 0),
                            () -> {});
            snapshots.init(storage);
            snapshots.finish(TermIndex.valueOf(1, 1), 0, Duration.ofMillis(1));
        }
        assertEquals(List.of(), List.copyOf(events));
        assertEquals(List.of(), Durable.list(group.resolve("sm")));
    }

    private static final class Endless implements Image {
        @Override
        public Position position() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void writeTo(OutputStream target) throws IOException {
            while (true) {
                target.write(new byte[1], 0, 1);
            }
        }

        @Override
        public void close() {
            // it holds nothing
        }
    }
}
