package concord.audit;

import concord.core.ConcordException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;

/// The exclusive right to write the trail in a directory.
final class TrailLock {

    /// Closing any descriptor of a file releases its lock, so a locked file is not opened again.
    private static final Map<Path, FileChannel> HELD = new HashMap<>();

    private TrailLock() {}

    /// Locks an existing directory until the result is closed.
    static synchronized Closeable acquire(Path directory) throws IOException {
        Path file = directory.toRealPath().resolve("audit.lock");
        HELD.values().removeIf(channel -> !channel.isOpen());
        if (!HELD.containsKey(file)) {
            FileChannel channel =
                    FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            try {
                if (channel.tryLock() != null) {
                    HELD.put(file, channel);
                    return channel;
                }
            } catch (OverlappingFileLockException e) {
                // held through another class loader
            }
            channel.close();
        }
        throw new ConcordException.OpenFailed(
                "another member writes the audit trail in "
                        + directory
                        + ": stop it, or give each its own audit.dir");
    }
}
