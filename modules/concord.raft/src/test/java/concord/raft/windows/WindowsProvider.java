package concord.raft.windows;

import static concord.raft.windows.WindowsFileSystem.unwrap;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.UserPrincipal;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/// The real file system under [WindowsRules]. It must be the JVM's default, because Ratis derives
/// its paths from `java.io.File`.
public final class WindowsProvider extends FileSystemProvider {

    private final FileSystemProvider real;
    private final WindowsFileSystem system;
    private final Map<Path, List<AclEntry>> acls = new HashMap<>();

    /// Called by the JVM.
    public WindowsProvider(FileSystemProvider real) {
        this.real = real;
        this.system = new WindowsFileSystem(this, real.getFileSystem(URI.create("file:/")));
    }

    @Override
    public FileChannel newFileChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        requireNone(attributes);
        Path file = unwrap(path);
        boolean writes =
                options.contains(StandardOpenOption.WRITE)
                        || options.contains(StandardOpenOption.APPEND);
        WindowsRules.open(file, writes);
        FileChannel channel = real.newFileChannel(file, options);
        return writes ? channel : new ReadOnlyChannel(channel, file);
    }

    private static void requireNone(FileAttribute<?>... attributes) {
        if (attributes.length > 0) {
            throw new UnsupportedOperationException(attributes[0].name());
        }
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public AsynchronousFileChannel newAsynchronousFileChannel(
            Path path,
            Set<? extends OpenOption> options,
            ExecutorService executor,
            FileAttribute<?>... attributes)
            throws IOException {
        if (!options.contains(StandardOpenOption.WRITE)) {
            throw WindowsRules.refuse("sync through a read-only channel", path);
        }
        return real.newAsynchronousFileChannel(unwrap(path), options, executor, attributes);
    }

    @Override
    public void delete(Path path) throws IOException {
        Scanner.disturb("delete", unwrap(path));
        WindowsRules.remove(unwrap(path));
        real.delete(unwrap(path));
    }

    @Override
    public void move(Path from, Path to, CopyOption... options) throws IOException {
        Scanner.disturb("rename", unwrap(from));
        WindowsRules.remove(unwrap(from));
        WindowsRules.remove(unwrap(to));
        // On Windows the list is part of the file, so nobody sees the new name without it.
        synchronized (acls) {
            real.move(unwrap(from), unwrap(to), options);
            Optional.ofNullable(acls.remove(unwrap(from)))
                    .ifPresent(acl -> acls.put(unwrap(to), acl));
        }
    }

    @Override
    public void copy(Path from, Path to, CopyOption... options) throws IOException {
        WindowsRules.open(unwrap(from), false);
        real.copy(unwrap(from), unwrap(to), options);
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        requireNone(attributes);
        real.createDirectory(unwrap(path));
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(
            Path path, DirectoryStream.Filter<? super Path> filter) throws IOException {
        List<Path> found = new ArrayList<>();
        try (var files =
                real.newDirectoryStream(unwrap(path), it -> filter.accept(system.wrap(it)))) {
            files.forEach(file -> found.add(system.wrap(file)));
        }
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return found.iterator();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        Path file = unwrap(path);
        if (type == AclFileAttributeView.class) {
            return type.cast(new Acl(file));
        }
        return type == PosixFileAttributeView.class
                ? null
                : real.getFileAttributeView(file, type, options);
    }

    /// Only remembers the list. A file without one has inherited its permissions.
    private final class Acl implements AclFileAttributeView {
        private final Path file;

        Acl(Path file) {
            this.file = file;
        }

        @Override
        public String name() {
            return "acl";
        }

        @Override
        public List<AclEntry> getAcl() {
            synchronized (acls) {
                return acls.getOrDefault(file, List.of());
            }
        }

        @Override
        public void setAcl(List<AclEntry> acl) {
            synchronized (acls) {
                acls.put(file, acl);
            }
        }

        @Override
        public UserPrincipal getOwner() throws IOException {
            return Files.getOwner(file);
        }

        @Override
        public void setOwner(UserPrincipal owner) {
            throw new UnsupportedOperationException();
        }
    }

    /// Files have no key.
    @Override
    public <A extends BasicFileAttributes> A readAttributes(
            Path path, Class<A> type, LinkOption... options) throws IOException {
        if (type != BasicFileAttributes.class) {
            throw new UnsupportedOperationException(type.getName());
        }
        A read = real.readAttributes(unwrap(path), type, options);
        return WindowsFileSystem.proxy(
                type,
                (_, method, arguments) ->
                        method.getName().equals("fileKey") ? null : method.invoke(read, arguments));
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) {
        throw new UnsupportedOperationException(names);
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options) {
        throw new UnsupportedOperationException(name);
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        return new WindowsDisk(real.getFileStore(unwrap(path)));
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        real.checkAccess(unwrap(path), modes);
    }

    @Override
    public boolean isSameFile(Path one, Path other) throws IOException {
        return real.isSameFile(unwrap(one), unwrap(other));
    }

    @Override
    public boolean isHidden(Path path) {
        return false;
    }

    @Override
    public String getScheme() {
        return real.getScheme();
    }

    @Override
    public Path getPath(URI uri) {
        return system.wrap(real.getPath(uri));
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return system;
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new UnsupportedOperationException();
    }
}
