package concord.web.http;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The body of an [Answer].
public sealed interface Body {

    /// An in-memory body.
    ///
    /// @param pieces separate buffers, so that a large value is not copied into its JSON envelope
    /// @param compressible whether the body is text that benefits from compression
    record Whole(List<ByteBuffer> pieces, boolean compressible) implements Body {

        long length() {
            long length = 0;
            for (ByteBuffer piece : pieces) {
                length += piece.remaining();
            }
            return length;
        }

        /// Returns the body as one array.
        byte[] bytes() {
            ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(length()));
            pieces.forEach(piece -> all.put(piece.duplicate()));
            return all.array();
        }

        /// Writes the body in slices of bounded size.
        void writeTo(OutputStream out) throws IOException {
            byte[] window = new byte[Math.clamp(length(), 1, 32 << 10)];
            for (ByteBuffer piece : pieces) {
                ByteBuffer rest = piece.duplicate();
                while (rest.hasRemaining()) {
                    int count = Math.min(window.length, rest.remaining());
                    rest.get(window, 0, count);
                    out.write(window, 0, count);
                }
            }
        }
    }

    /// A body that is produced while it is sent.
    ///
    /// @param source the resource it is read from
    /// @param writer writes the body
    /// @param compressible whether compression, which delays small writes, is allowed
    record Streamed(AutoCloseable source, Writer writer, boolean compressible) implements Body {}

    /// An event stream that lasts until the client disconnects.
    ///
    /// @param source the source of the events
    /// @param greeting sent immediately
    /// @param writer writes the events; each flush sends the buffered bytes
    record Live(AutoCloseable source, String greeting, Writer writer) implements Body {

        /// Converts this to an ordinary streamed body.
        Streamed streamed() {
            return new Streamed(
                    source,
                    out -> {
                        out.write(greeting.getBytes(StandardCharsets.UTF_8));
                        out.flush();
                        writer.write(out);
                    },
                    false);
        }
    }

    /// Produces a body.
    @FunctionalInterface
    interface Writer {

        /// Writes the whole body.
        ///
        /// @throws IOException if the client has disconnected
        void write(OutputStream out) throws IOException;
    }
}
