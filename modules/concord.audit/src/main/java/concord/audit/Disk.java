package concord.audit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/// Abstracts file writes so that tests can inject failures.
interface Disk {

    /// The real file system.
    Disk REAL = (path, options) -> new ChannelFile(FileChannel.open(path, options));

    /// Opens a file.
    File open(Path path, OpenOption... options) throws IOException;

    /// A writable file.
    interface File extends AutoCloseable {

        /// Writes all remaining bytes at a position. A retry may overwrite the partial output of a
        /// failed call.
        void write(ByteBuffer bytes, long position) throws IOException;

        /// Forces it to the disk.
        void force() throws IOException;

        @Override
        void close() throws IOException;
    }

    /// A file of the file system.
    record ChannelFile(FileChannel channel) implements File {

        @Override
        public void write(ByteBuffer bytes, long position) throws IOException {
            long at = position;
            while (bytes.hasRemaining()) {
                at += channel.write(bytes, at);
            }
        }

        @Override
        public void force() throws IOException {
            channel.force(false);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
