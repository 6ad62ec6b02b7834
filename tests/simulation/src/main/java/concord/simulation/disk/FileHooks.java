package concord.simulation.disk;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The program's ways to a file that do not lead through a provider.
public final class FileHooks {

    private static final UserPrincipal OWNER = () -> "concord";

    /// Only a handle: the hooks answer in its place.
    private static @Nullable FileStore anyStore;

    private FileHooks() {}

    public static boolean exists(File file) {
        return Files.exists(file.toPath());
    }

    public static boolean isDirectory(File file) {
        return Files.isDirectory(file.toPath());
    }

    public static long length(File file) throws IOException {
        return exists(file) ? Files.size(file.toPath()) : 0;
    }

    public static long lastModified(File file) throws IOException {
        return exists(file) ? Files.getLastModifiedTime(file.toPath()).toMillis() : 0;
    }

    public static File @Nullable [] listFiles(File directory) throws IOException {
        if (!isDirectory(directory)) {
            return null;
        }
        try (Stream<Path> all = Files.list(directory.toPath())) {
            return all.map(Path::toFile).toArray(File[]::new);
        }
    }

    public static String getCanonicalPath(File file) {
        return file.toPath().toAbsolutePath().normalize().toString();
    }

    public static void deleteOnExit(File file) {}

    public static UserPrincipal getOwner(Path path, LinkOption... options) {
        return OWNER;
    }

    public static long getUsableSpace(File file) {
        return Disk.current().usableBytes();
    }

    public static FileStore getFileStore(Path path) {
        if (anyStore == null) {
            anyStore = FileSystems.getDefault().getFileStores().iterator().next();
        }
        return anyStore;
    }

    public static long usableSpaceOf(FileStore store) {
        return Disk.current().usableBytes();
    }

    public static boolean supportsFileAttributeView(FileStore store, Object view) {
        return false;
    }

    public static FileChannel open(Path path, OpenOption... options) throws IOException {
        return open(path, Set.copyOf(List.of(options)));
    }

    public static FileChannel open(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        return new DiskChannel(path, options, true);
    }

    public static FileChannel getChannel(RandomAccessFile file) {
        return ((DiskFile) file).channel;
    }

    public static AsynchronousFileChannel openForSync(Path path, OpenOption... options)
            throws IOException {
        return new SyncChannel(new DiskChannel(path, Set.of(options), false));
    }
}
