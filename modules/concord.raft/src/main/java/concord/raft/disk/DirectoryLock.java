package concord.raft.disk;

import concord.core.ConcordException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;

/// The exclusive lock on a data directory.
final class DirectoryLock implements AutoCloseable {

    /// The locks of this process, by real path. POSIX drops a lock when its process closes any
    /// descriptor of the file, so a second member must be refused before it opens one.
    private static final Map<Path, DirectoryLock> HELD = new HashMap<>();

    private final FileChannel file;

    private DirectoryLock(FileChannel file) {
        this.file = file;
    }

    /// Locks an existing directory.
    ///
    /// @throws ConcordException.OpenFailed if it is in use
    static DirectoryLock acquire(Path root) throws IOException {
        Path path = root.toRealPath().resolve("lock");
        synchronized (HELD) {
            if (HELD.containsKey(path)) {
                throw inUseHere(root);
            }
            var lock =
                    new DirectoryLock(
                            FileChannel.open(
                                    path, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
            try {
                lock.claim(root, path);
            } catch (IOException | ConcordException e) {
                lock.close();
                throw e;
            }
            HELD.put(path, lock);
            return lock;
        }
    }

    private void claim(Path root, Path path) throws IOException {
        try {
            if (file.tryLock() == null) {
                String holder = Files.readString(path).strip();
                throw inUse(
                        root, holder.isEmpty() ? "" : " (process " + holder + ")", "stop that one");
            }
        } catch (OverlappingFileLockException e) {
            throw inUseHere(root); // through another class loader
        }
        file.truncate(0);
        file.write(StandardCharsets.UTF_8.encode(Long.toString(ProcessHandle.current().pid())), 0);
    }

    private static ConcordException inUseHere(Path root) {
        return inUse(root, " in this process", "share or close that Concord");
    }

    private static ConcordException inUse(Path root, String where, String advice) {
        return new ConcordException.OpenFailed(
                "data.dir %s is in use by another member%s: %s, or give this one its own data.dir"
                        .formatted(root, where, advice));
    }

    @Override
    public void close() {
        synchronized (HELD) {
            HELD.values().remove(this);
            try {
                file.close();
            } catch (IOException e) {
                System.getLogger("concord")
                        .log(System.Logger.Level.DEBUG, "cannot close the lock file", e);
            }
        }
    }
}
