package concord.reliability.world;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Simulates a power loss in a directory. Files that were never synced disappear. Other files keep
/// only part of their unsynced writes: a prefix, or arbitrary sectors, since disks reorder writes.
/// Bytes that a failed write-back left in the cache are always lost.
///
/// Lost data becomes zeros, because the log is preallocated with them. A single-sector file is
/// overwritten atomically and keeps its new content. Renames are not undone.
final class PowerLoss {

    private static final int SECTOR_BYTES = 512;

    private PowerLoss() {}

    /// Discards unsynced writes. The writing process must be dead.
    ///
    /// @param anySectors whether arbitrary sectors survive, rather than a prefix
    /// @return the number of bytes lost
    static long strike(Path directory, Disk disk, boolean anySectors, RandomGenerator random) {
        long lost = 0;
        try (Stream<Path> found = Files.walk(directory)) {
            List<Path> files = found.filter(Files::isRegularFile).sorted().toList();
            for (Path file : files) {
                long inode = ((Number) Files.getAttribute(file, "unix:ino")).longValue();
                lost += dropCache(file, disk.cachedOnly(inode));
                lost += strike(file, disk.unsynced(inode), anySectors, random);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        disk.forgetFiles();
        return lost;
    }

    private static long strike(
            Path file, Disk.Unsynced unsynced, boolean anySectors, RandomGenerator random)
            throws IOException {
        if (!unsynced.wasSynced()) {
            long size = Files.size(file);
            Files.delete(file);
            return size;
        }
        if (Files.size(file) <= SECTOR_BYTES) {
            return 0;
        }
        long to = Math.min(unsynced.to(), Files.size(file));
        long from = unsynced.from();
        if (anySectors && to > from) {
            return loseSectors(file, from, to, random);
        }
        if (to > from && random.nextBoolean()) {
            long reached = random.nextLong(from, to) / SECTOR_BYTES * SECTOR_BYTES;
            from = Math.max(from, reached);
        }
        if (to <= from) {
            return 0;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            clear(channel, from, to);
        }
        return to - from;
    }

    private static long dropCache(Path file, Disk.Unsynced cached) throws IOException {
        long to = Math.min(cached.to(), Files.size(file));
        if (to <= cached.from() || Files.size(file) <= SECTOR_BYTES) {
            return 0;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            clear(channel, cached.from(), to);
        }
        return to - cached.from();
    }

    private static long loseSectors(Path file, long from, long to, RandomGenerator random)
            throws IOException {
        long lost = 0;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long end;
            for (long at = from; at < to; at = end) {
                end = Math.min(to, (at / SECTOR_BYTES + 1) * SECTOR_BYTES);
                if (random.nextBoolean()) {
                    clear(channel, at, end);
                    lost += end - at;
                }
            }
        }
        return lost;
    }

    private static void clear(FileChannel channel, long from, long to) throws IOException {
        ByteBuffer zeros = ByteBuffer.allocate(1 << 16);
        for (long at = from; at < to; at += zeros.limit()) {
            zeros.clear().limit((int) Math.min(zeros.capacity(), to - at));
            channel.write(zeros, at);
        }
    }
}
