package concord.audit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// A cursor over a file's lines, which exposes each as a slice of a bounded buffer.
interface LineSource extends AutoCloseable {

    /// An upper bound on line length. A line has fewer than ten strings, which [JsonBuffer#string]
    /// truncates to 1024 bytes, and escaping expands each at most sixfold.
    int LINE_MAX_BYTES = 1 << 16;

    /// Advances to the next complete line.
    ///
    /// @return false if there is none
    /// @throws TooLong if it exceeds the maximum length
    boolean next() throws IOException;

    /// Returns the buffer, which is valid until the next call of [#next()].
    byte[] array();

    /// Returns the start offset of the line in the buffer.
    int from();

    /// Returns the end offset of the line in the buffer, excluding the terminator.
    int to();

    /// The line as text.
    default String text() {
        return new String(array(), from(), to() - from(), StandardCharsets.UTF_8);
    }

    @Override
    void close() throws IOException;

    /// Thrown for a line that is too long to be valid.
    final class TooLong extends IOException {
        private static final long serialVersionUID = 1L;

        TooLong() {
            super("a line has more than " + LINE_MAX_BYTES + " bytes");
        }
    }
}
