package concord.raft.disk;

import concord.core.file.Sync;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/// The index up to which the log is synced, stored in the group's `synced` file after each sync and
/// before any acknowledgement. A log that ends earlier has lost entries.
///
/// Ratis writes all pending entries and syncs once, so after a power loss a later entry may survive
/// while an earlier one does not. Neither was acknowledged, but only this index shows that.
///
/// The file is overwritten in place. A higher value needs no sync, since a stale one only claims
/// less. It holds the index and a check value within one sector. No interrupt closes it.
public final class SyncedIndex implements AutoCloseable {

    static final String FILE = "synced";

    /// The index of a log that may have been acknowledged in full, as 0.3.0 and earlier write it.
    static final long UNKNOWN = Long.MAX_VALUE;

    private static final int BYTES = 2 * Long.BYTES;

    /// The content of the file.
    ///
    /// @param index the last entry that is known to be synced, or -1
    /// @param hasBatches whether later entries may have shared a sync
    record Note(long index, boolean hasBatches) {
        private static final Note NONE = new Note(-1, false);

        /// The last entry in which a hole is damage, and no unfinished write.
        long withoutHoles() {
            return hasBatches ? index : UNKNOWN;
        }

        /// Without batches it differs in one bit, and 0.3.0 then reads [#UNKNOWN].
        private long check() {
            return hasBatches ? ~index : ~index ^ 1;
        }
    }

    private final RandomAccessFile file;
    private final boolean hasBatches;
    private volatile long index;
    private final AtomicInteger lowerings = new AtomicInteger();

    /// Opens the file, and keeps its index.
    ///
    /// @param group the directory of the group
    /// @param hasBatches whether several entries may share a sync from now on
    SyncedIndex(Path group, boolean hasBatches) throws IOException {
        this.index = read(group).index;
        this.hasBatches = hasBatches;
        this.file = new RandomAccessFile(group.resolve(FILE).toFile(), "rw");
        try {
            write(index);
            file.setLength(BYTES);
            file.getFD().sync();
            Sync.force(group);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /// The note that has reached the disk.
    static Note read(Path group) throws IOException {
        Path path = group.resolve(FILE);
        ByteBuffer bytes =
                ByteBuffer.wrap(Files.exists(path) ? Files.readAllBytes(path) : new byte[0]);
        if (bytes.remaining() != BYTES) {
            return Note.NONE;
        }
        long index = bytes.getLong();
        long check = bytes.getLong();
        Note note = new Note(index, check == ~index);
        return note.check() == check && index != UNKNOWN ? note : Note.NONE;
    }

    /// The last entry that is known to be synced, or -1.
    public long index() {
        return index;
    }

    /// How often entries were about to be replaced.
    int lowerings() {
        return lowerings.get();
    }

    /// Records that an entry is synced, or is part of a durable snapshot.
    synchronized void raise(long synced) throws IOException {
        if (synced > index) {
            write(synced);
            index = synced; // afterwards, or a slow write would look like an older file
        }
    }

    /// Durably claims no entry after this one.
    synchronized void lower(long kept) throws IOException {
        index = Math.min(index, kept);
        lowerings.incrementAndGet();
        write(index);
        file.getFD().sync();
    }

    private void write(long last) throws IOException {
        file.seek(0);
        file.write(
                ByteBuffer.allocate(BYTES)
                        .putLong(last)
                        .putLong(new Note(last, hasBatches).check())
                        .array());
    }

    @Override
    public synchronized void close() throws IOException {
        file.close();
    }
}
