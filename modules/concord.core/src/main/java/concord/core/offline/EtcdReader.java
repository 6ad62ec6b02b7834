package concord.core.offline;

import concord.core.Entry;
import concord.core.request.Attribute;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/// Reads etcd's database files. The module `concord.etcd` provides it.
public interface EtcdReader {

    /// Receives the content of a file. It must be discarded if the read throws.
    interface Content {
        /// Receives a key with its newest value. Its lease has been received before.
        default void entry(Entry entry) {}

        default void lease(long id, Duration ttl, Duration left) {}

        default void attribute(String name, Attribute attribute) {}
    }

    /// Reads and checks a whole file.
    ///
    /// @param needsChecksum whether to refuse a file without one
    /// @param skipsLongKeys whether a key that a store cannot hold is only a warning
    /// @throws concord.core.ConcordException.Damaged if it is damaged, or a store cannot hold it
    Summary read(Path file, boolean needsChecksum, boolean skipsLongKeys, Content content)
            throws IOException;
}
