package concord.reliability.world;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.IntStream;

/// The memory page shared with `faults.c`. It controls a member's clock and disk, and tracks its
/// unsynced writes.
final class Disk {

    private static final long CLOCK_OFFSET = 0;
    private static final long SYNC_DELAY = 8;
    private static final long SYNCS_FAIL = 12;
    private static final long WRITES_FAIL = 16;
    private static final long SYNCS = 24;
    private static final long CLOCK_READS = 40;
    private static final long RENAMES_LEFT = 48;
    private static final long SYNCS_HANG = 52;

    private static final long TABLE = 4096;
    private static final int FILES = 4096;
    private static final int FILE_LONGS = 8;
    private static final int CACHED_FROM = 6;
    private static final int CACHED_TO = 7;

    /// The value of `SYNCS_FAIL` that drops the unsynced bytes.
    private static final int FAIL_AND_DROP = 2;

    private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT;

    /// The unsynced range of a file.
    ///
    /// @param wasSynced whether the file was ever synced
    /// @param from the start of the range
    /// @param to its end; at most `from` if the range is empty
    record Unsynced(boolean wasSynced, long from, long to) {}

    private final MemorySegment page;

    Disk(Path file) {
        long bytes = TABLE + (long) FILES * FILE_LONGS * Long.BYTES;
        try (FileChannel channel =
                FileChannel.open(
                        file,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.READ,
                        StandardOpenOption.WRITE)) {
            page = channel.map(MapMode.READ_WRITE, 0, bytes, Arena.ofAuto());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void clockOffsetNanos(long nanos) {
        page.set(LONG, CLOCK_OFFSET, nanos);
    }

    void syncDelayMillis(int millis) {
        page.set(INT, SYNC_DELAY, millis);
    }

    void syncsHang(boolean hang) {
        page.set(INT, SYNCS_HANG, hang ? 1 : 0);
    }

    void syncsFail(boolean fail) {
        page.set(INT, SYNCS_FAIL, fail ? 1 : 0);
    }

    void writeBacksFail() {
        page.set(INT, SYNCS_FAIL, FAIL_AND_DROP);
    }

    void writesFail(boolean fail) {
        page.set(INT, WRITES_FAIL, fail ? 1 : 0);
    }

    /// Kills the process after this many snapshot renames; 0 disables it.
    void dieAfterRenames(int count) {
        page.set(INT, RENAMES_LEFT, count);
    }

    /// Whether the member's clock and syncs really pass through the library.
    boolean isInUse() {
        return page.get(LONG, SYNCS) > 0 && page.get(LONG, CLOCK_READS) > 0;
    }

    /// Returns the unsynced range of the file with this inode.
    Unsynced unsynced(long inode) {
        for (int i = 0; i < FILES; i++) {
            if (file(i, 0) == inode) {
                boolean dirty = file(i, 2) > file(i, 1);
                boolean syncing = file(i, 4) > file(i, 3);
                long from =
                        Math.min(
                                dirty ? file(i, 1) : Long.MAX_VALUE,
                                syncing ? file(i, 3) : Long.MAX_VALUE);
                long to = Math.max(dirty ? file(i, 2) : 0, syncing ? file(i, 4) : 0);
                return new Unsynced(file(i, 5) != 0, from, to);
            }
        }
        return new Unsynced(true, 0, 0);
    }

    /// Returns the range of the file with this inode that a failed sync left only in the cache.
    Unsynced cachedOnly(long inode) {
        for (int i = 0; i < FILES; i++) {
            if (file(i, 0) == inode) {
                return new Unsynced(true, file(i, CACHED_FROM), file(i, CACHED_TO));
            }
        }
        return new Unsynced(true, 0, 0);
    }

    /// Whether any file has such a range.
    boolean hasCachedOnly() {
        return IntStream.range(0, FILES).anyMatch(i -> file(i, CACHED_TO) > file(i, CACHED_FROM));
    }

    /// Clears the tracking, so that the current contents count as durable.
    void forgetFiles() {
        page.asSlice(TABLE).fill((byte) 0);
    }

    private long file(int number, int field) {
        return page.get(LONG, TABLE + ((long) number * FILE_LONGS + field) * Long.BYTES);
    }
}
