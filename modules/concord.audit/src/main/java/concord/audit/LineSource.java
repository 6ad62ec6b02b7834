package concord.audit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/// A cursor over a file's lines, which exposes each as a slice of a bounded buffer.
abstract class LineSource implements AutoCloseable {

    /// An upper bound on line length. A line has fewer than ten strings, which [JsonBuffer#string]
    /// truncates to 1024 bytes, and escaping expands each at most sixfold.
    static final int LINE_MAX_BYTES = 1 << 16;

    /// The buffer, which is valid until the next call of [#next()].
    final byte[] bytes;

    /// The start offset of the line in the buffer.
    int from;

    /// The end offset of the line in the buffer, excluding the terminator.
    int to;

    LineSource(int bufferBytes) {
        this.bytes = new byte[bufferBytes];
    }

    /// Advances to the next complete line.
    ///
    /// @return false if there is none
    /// @throws TooLong if it exceeds the maximum length
    abstract boolean next() throws IOException;

    /// The line as text.
    String text() {
        return new String(bytes, from, to - from, StandardCharsets.UTF_8);
    }

    @Override
    public abstract void close() throws IOException;

    /// Thrown for a line that is too long to be valid.
    static final class TooLong extends IOException {
        private static final long serialVersionUID = 1L;

        TooLong() {
            super("a line has more than " + LINE_MAX_BYTES + " bytes");
        }
    }
}
