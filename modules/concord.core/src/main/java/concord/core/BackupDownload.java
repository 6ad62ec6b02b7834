package concord.core;

import java.io.InputStream;

/// A temporary backup whose file exists until the download is closed. A slow reader retains no
/// memory in the store.
public interface BackupDownload extends AutoCloseable {

    /// Returns the metadata, with the name that a stored backup would have.
    Backup backup();

    /// Returns the content of the file, which can be read once.
    InputStream stream();

    /// Discards the file. Idempotent.
    @Override
    void close();
}
