package concord.simulation.disk;

import concord.simulation.kernel.JdkHooks;
import concord.simulation.kernel.Scheduler;
import concord.simulation.kernel.SimulatedProcess;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/// A machine's disk, in memory, with a journal like that of ext4.
///
/// A file's content is durable once that file is synced. Creations, renames, deletions and
/// truncations become durable in their order, at the latest with the next sync of any file.
public final class Disk {

    /// The directory at which each process finds its own disk.
    public static final Path MOUNT = Path.of("/simulated");

    /// One sync in a hundred takes up to so many times the usual duration.
    public static final int SLOWEST_SYNC = 21;

    private final Inode root = new Inode(true);
    private final long syncNanos;

    /// How to undo each change that is not yet in the journal, oldest first.
    private final List<Runnable> uncommitted = new ArrayList<>();

    private long hangsUntil;
    private long fullUntil;
    private long failsUntil;
    private int syncsToAction = -1;
    private Runnable action = () -> {};
    private int refusedWrites;
    private int failedSyncs;

    /// @param syncNanos the usual duration of a sync
    public Disk(long syncNanos) {
        this.syncNanos = syncNanos;
    }

    /// Makes this the disk of a process.
    public void attach(SimulatedProcess process) {
        JdkHooks.mount(DiskProvider.INSTANCE);
        process.own("disk", () -> this);
    }

    static Disk current() {
        return Scheduler.get()
                .process()
                .own(
                        "disk",
                        () -> {
                            throw new IllegalStateException("this process has no disk");
                        });
    }

    /// No sync returns before this time.
    public void hangUntil(long nanos) {
        hangsUntil = Math.max(hangsUntil, nanos);
    }

    /// No file can grow before this time.
    public void fillUntil(long nanos) {
        fullUntil = Math.max(fullUntil, nanos);
    }

    /// Runs an action when a sync begins, after so many others.
    public void beforeSync(int others, Runnable then) {
        syncsToAction = others;
        action = then;
    }

    /// Some syncs fail before this time.
    public void failSyncsUntil(long nanos) {
        failsUntil = Math.max(failsUntil, nanos);
    }

    /// Whether it neither hangs, nor is full, nor fails.
    public boolean isSound() {
        return Scheduler.get().now() >= Math.max(hangsUntil, Math.max(fullUntil, failsUntil));
    }

    public int failedSyncs() {
        return failedSyncs;
    }

    /// How many writes have failed for lack of space.
    public int refusedWrites() {
        return refusedWrites;
    }

    /// Loses a random part of all that is not durable.
    public void losePower(SplittableRandom random) {
        for (int lost = random.nextInt(uncommitted.size() + 1); lost > 0; lost--) {
            uncommitted.removeLast().run();
        }
        uncommitted.clear();
        root.losePower(random);
    }

    /// Whether some file would have these bytes after any power loss.
    public boolean hasSynced(byte[] bytes) {
        return root.hasSynced(bytes);
    }

    /// Makes a file appear, as on a shared volume.
    public void provide(Path path, byte[] content) {
        Inode node = root;
        for (int i = 1; i < path.getNameCount(); i++) {
            boolean isDirectory = i < path.getNameCount() - 1;
            node =
                    node.children.computeIfAbsent(
                            path.getName(i).toString(), _ -> new Inode(isDirectory));
        }
        node.content = content.clone();
        node.synced = content.clone();
        node.dirty(0, content.length);
    }

    /// A copy of what a read returns now.
    public Disk copy() {
        Disk copy = new Disk(syncNanos);
        copy.root.copy(root);
        return copy;
    }

    /// Replaces all files by those of a copy.
    public void restore(Disk copy) {
        uncommitted.clear();
        root.children.clear();
        root.copy(copy.root);
    }

    /// Makes everything durable.
    public void flush() {
        root.copy(root);
        uncommitted.clear();
    }

    /// All files at or below a path.
    public List<Path> files(Path path) {
        Inode node = Objects.requireNonNull(find(path));
        return node.isDirectory()
                ? node.children.keySet().stream()
                        .flatMap(it -> files(path.resolve(it)).stream())
                        .toList()
                : List.of(path);
    }

    public byte[] read(Path file) {
        return Objects.requireNonNull(find(file)).content.clone();
    }

    /// Deletes a file for good.
    public void unlink(Path file) {
        remember(Objects.requireNonNull(find(file)));
        Objects.requireNonNull(find(file.resolve("..")))
                .children
                .remove(String.valueOf(file.getFileName()));
    }

    /// Gives a file other content for good.
    public void overwrite(Path file, byte[] content) {
        Inode before = new Inode(false);
        before.copy(Objects.requireNonNull(find(file)));
        remember(before);
        provide(file, content);
    }

    /// A lost file still counts as synced, as on a disk that is lost after an acknowledgement.
    private void remember(Inode lost) {
        root.children.put("unlinked-" + root.children.size(), lost);
    }

    public boolean has(Path path) {
        return find(path) != null;
    }

    long usableBytes() {
        return Scheduler.get().now() < fullUntil ? 0 : 1L << 36;
    }

    @Nullable Inode find(Path path) {
        Inode node = root;
        String[] names = path.normalize().toString().split("/", -1);
        for (int i = 2; i < names.length && node != null; i++) {
            node = node.children.get(names[i]);
        }
        return node;
    }

    Inode require(Path path) throws NoSuchFileException {
        Inode node = find(path);
        if (node == null) {
            throw new NoSuchFileException(path.toString());
        }
        return node;
    }

    Inode create(Path path, boolean isDirectory) throws IOException {
        if (has(path)) {
            throw new FileAlreadyExistsException(path.toString());
        }
        Inode node = new Inode(isDirectory);
        uncommitted.add(link(path, node));
        return node;
    }

    void delete(Path path) throws IOException {
        requireEmpty(path);
        uncommitted.add(link(path, null));
    }

    void rename(Path from, Path to) throws IOException {
        if (has(to)) {
            requireEmpty(to);
        }
        Runnable unlink = link(to, require(from));
        Runnable relink = link(from, null);
        uncommitted.add(() -> {
            relink.run();
            unlink.run();
        });
    }

    private void requireEmpty(Path path) throws IOException {
        if (!require(path).children.isEmpty()) {
            throw new DirectoryNotEmptyException(path.toString());
        }
    }

    /// Returns how to undo it.
    private Runnable link(Path path, @Nullable Inode node) throws IOException {
        Map<String, Inode> siblings = require(path.resolve("..")).children;
        String name = String.valueOf(path.normalize().getFileName());
        Inode before = siblings.get(name);
        set(siblings, name, node);
        return () -> set(siblings, name, before);
    }

    private static void set(Map<String, Inode> directory, String name, @Nullable Inode node) {
        if (node == null) {
            directory.remove(name);
        } else {
            directory.put(name, node);
        }
    }

    int write(Inode file, int at, ByteBuffer bytes) throws IOException {
        int count = bytes.remaining();
        if (at + count > file.content.length) {
            if (usableBytes() == 0) {
                refusedWrites++;
                throw new IOException("No space left on device");
            }
            file.content = Arrays.copyOf(file.content, at + count);
        }
        bytes.get(file.content, at, count);
        file.dirty(at, count);
        return count;
    }

    void truncate(Inode file, int size) {
        if (size < file.content.length) {
            byte[] content = file.content;
            byte[] synced = file.synced;
            file.content = Arrays.copyOf(content, size);
            file.synced = Arrays.copyOf(synced, Math.min(size, synced.length));
            uncommitted.add(() -> {
                file.content = content;
                file.synced = synced;
            });
        }
    }

    void sync(Inode file) throws IOException {
        if (syncsToAction-- == 0) {
            action.run();
        }
        Scheduler scheduler = Scheduler.get();
        int slowest = scheduler.draw(100) == 0 ? SLOWEST_SYNC : 2;
        scheduler.stall(syncNanos + scheduler.draw((slowest - 1) * syncNanos));
        while (scheduler.now() < hangsUntil) {
            scheduler.stall(hangsUntil - scheduler.now());
        }
        if (scheduler.now() < failsUntil && scheduler.draw(4) == 0) {
            failedSyncs++;
            file.failSync();
            throw new IOException("Input/output error");
        }
        file.sync();
        uncommitted.clear();
    }
}
