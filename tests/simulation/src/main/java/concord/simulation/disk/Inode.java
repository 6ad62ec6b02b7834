package concord.simulation.disk;

import concord.simulation.kernel.JdkHooks;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.BitSet;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// A file or a directory.
final class Inode implements BasicFileAttributes {

    static final int SECTOR_BYTES = 512;

    final SortedMap<String, Inode> children = new TreeMap<>();
    private final boolean isDirectory;
    private final FileTime created = FileTime.fromMillis(JdkHooks.currentTimeMillis());

    /// What a read returns, and what a power loss is sure to leave.
    byte[] content = new byte[0];

    byte[] synced = content;

    /// The sectors whose sync has failed. As in Linux, they count as clean until they are written
    /// again.
    private final BitSet dropped = new BitSet();

    Inode(boolean isDirectory) {
        this.isDirectory = isDirectory;
    }

    void dirty(int at, int bytes) {
        dropped.clear(at / SECTOR_BYTES, Math.ceilDiv(at + bytes, SECTOR_BYTES));
    }

    void failSync() {
        byte[] old = Arrays.copyOf(synced, content.length);
        for (int at = 0; at < content.length; at += SECTOR_BYTES) {
            int end = Math.min(at + SECTOR_BYTES, content.length);
            dropped.set(at / SECTOR_BYTES, !Arrays.equals(old, at, end, content, at, end));
        }
    }

    void sync() {
        byte[] old = synced;
        synced = content.clone();
        dropped.stream()
                .flatMap(it -> IntStream.range(it * SECTOR_BYTES, (it + 1) * SECTOR_BYTES))
                .takeWhile(at -> at < synced.length)
                .forEach(at -> synced[at] = at < old.length ? old[at] : 0);
    }

    /// The file has its old or its new length, and each sector its old or its new content. What was
    /// only appended may also end at any byte.
    void losePower(SplittableRandom random) {
        children.values().forEach(it -> it.losePower(random));
        if (isAppended() && random.nextInt(3) == 0) {
            int end = random.nextInt(used(synced), used(content));
            synced = Arrays.copyOf(Arrays.copyOf(content, end), content.length);
            content = synced.clone();
        } else if (!Arrays.equals(content, synced)) {
            byte[] left =
                    Arrays.copyOf(
                            synced,
                            random.nextBoolean()
                                    ? synced.length
                                    : Math.max(synced.length, content.length));
            int end = Math.min(left.length, content.length);
            for (int at = 0; at < end; at += SECTOR_BYTES) {
                if (random.nextBoolean() && !dropped.get(at / SECTOR_BYTES)) {
                    System.arraycopy(content, at, left, at, Math.min(SECTOR_BYTES, end - at));
                }
            }
            synced = left;
            content = left.clone();
        }
        dropped.clear();
    }

    private boolean isAppended() {
        int old = used(synced);
        return dropped.isEmpty()
                && old < used(content)
                && Arrays.equals(synced, 0, old, content, 0, old);
    }

    /// The length without the zeros at the end.
    private static int used(byte[] bytes) {
        int length = bytes.length;
        while (length > 0 && bytes[length - 1] == 0) {
            length--;
        }
        return length;
    }

    /// Takes on what another has now, durably.
    void copy(Inode other) {
        content = other.content.clone();
        synced = other.content.clone();
        dropped.clear();
        other.children.forEach((name, child) ->
                children.computeIfAbsent(name, _ -> new Inode(child.isDirectory)).copy(child));
    }

    boolean hasSynced(byte[] bytes) {
        for (int at = synced.length - bytes.length; at >= 0; at--) {
            if (synced[at] == bytes[0]
                    && Arrays.equals(synced, at, at + bytes.length, bytes, 0, bytes.length)) {
                return true;
            }
        }
        return children.reversed().values().stream().anyMatch(it -> it.hasSynced(bytes));
    }

    @Override
    public long size() {
        return content.length;
    }

    @Override
    public boolean isDirectory() {
        return isDirectory;
    }

    @Override
    public boolean isRegularFile() {
        return !isDirectory;
    }

    @Override
    public boolean isSymbolicLink() {
        return false;
    }

    @Override
    public boolean isOther() {
        return false;
    }

    @Override
    public FileTime creationTime() {
        return created;
    }

    @Override
    public FileTime lastModifiedTime() {
        return created;
    }

    @Override
    public FileTime lastAccessTime() {
        return created;
    }

    @Override
    public Object fileKey() {
        return this;
    }
}
