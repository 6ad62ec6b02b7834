package concord.raft.disk;

import concord.core.file.Sync;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The index up to which the log is known to be synced, stored in the group's `synced` file.
///
/// Ratis writes all pending entries and syncs once, so after a power loss a later entry may survive
/// while an earlier one does not. Neither was acknowledged, but the log does not show that. Entries
/// up to the recorded index may have been.
///
/// The file is periodically overwritten in place. A higher value needs no sync, since a stale one
/// only claims less. It holds one long and its complement, within one sector.
final class SyncedIndex implements AutoCloseable {

    /// The value when no index is recorded: the whole log may have been acknowledged.
    static final long UNKNOWN = Long.MAX_VALUE;

    private final FileChannel file;
    private long noted;

    /// @param group the directory of the group
    SyncedIndex(Path group) throws IOException {
        Path path = path(group);
        boolean isNew = !Files.exists(path);
        this.noted = read(group);
        this.file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (isNew) {
            write(UNKNOWN);
            file.force(true);
            Sync.force(group);
        }
    }

    /// Durably resets the index to [#UNKNOWN].
    static void forget(Path group) throws IOException {
        Files.deleteIfExists(path(group));
        new SyncedIndex(group).close();
    }

    private static Path path(Path group) {
        return group.resolve("synced");
    }

    /// The last recorded index that reached the disk.
    static long read(Path group) throws IOException {
        Path path = path(group);
        if (!Files.exists(path)) {
            return UNKNOWN;
        }
        byte[] bytes = Files.readAllBytes(path);
        if (bytes.length != 2 * Long.BYTES) {
            return UNKNOWN;
        }
        ByteBuffer note = ByteBuffer.wrap(bytes);
        long index = note.getLong();
        return note.getLong() == ~index ? index : UNKNOWN;
    }

    /// @param index the last synced entry; may decrease when an old leader's entries are replaced
    void note(long index) throws IOException {
        if (index != noted) {
            write(index);
            if (index < noted) {
                file.force(false);
            }
            noted = index;
        }
    }

    /// Claims no entry after this one.
    void limit(long index) throws IOException {
        note(Math.min(noted, index));
    }

    private void write(long index) throws IOException {
        file.write(ByteBuffer.allocate(2 * Long.BYTES).putLong(index).putLong(~index).flip(), 0);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
