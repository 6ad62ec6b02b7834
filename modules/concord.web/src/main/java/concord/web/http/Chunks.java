package concord.web.http;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.http.DirectHandler;
import io.helidon.http.RequestException;
import io.helidon.http.Status;

/// Reads what another reads, and of a body in chunks what RFC 9112, §7.1 allows: extensions of a
/// chunk and trailer fields, which are dropped, but no chunk and no line that is too long.
///
/// Helidon refuses the first two. It holds a whole chunk at once, and limits bodies by their sum
/// alone, for all routes alike. Bodies that are read as streams may be longer than that, so each
/// route sees to its limit by itself ([Exchange]), and what is left to limit here is the chunk.
final class Chunks extends RelayedReader {

    private static final int LINE_MAX_BYTES = 4 << 10;
    private static final int TRAILERS_MAX = 64;
    private static final byte NEVER_THERE = 0;

    private final int chunkMaxBytes;
    private boolean isLast;

    /// @param reader reads the connection
    /// @param chunkMaxBytes the largest chunk
    Chunks(DataReader reader, int chunkMaxBytes) {
        super(reader);
        this.chunkMaxBytes = chunkMaxBytes;
    }

    /// What asks for so many bytes that are not there yet is a chunk.
    @Override
    public BufferData readBuffer(int length) {
        if (length > chunkMaxBytes && length > reader.available()) {
            throw RequestException.builder()
                    .type(DirectHandler.EventType.BAD_REQUEST)
                    .status(Status.REQUEST_ENTITY_TOO_LARGE_413)
                    .setKeepAlive(false)
                    .build();
        }
        return reader.readBuffer(length);
    }

    /// Only the lines of a body in chunks are read by this: the length of each, and behind the last
    /// one, of length 0, the empty line that ends the body.
    @Override
    public String readLine() {
        String line = line();
        if (!isLast) {
            int extension = line.indexOf(';');
            String length = extension < 0 ? line : line.substring(0, extension).stripTrailing();
            isLast = !length.isEmpty() && length.chars().allMatch(digit -> digit == '0');
            return length;
        }
        isLast = false;
        for (int i = 0; i < TRAILERS_MAX && line.indexOf(':') > 0; i++) {
            line = line();
        }
        return line;
    }

    private String line() {
        int found = reader.findOrNewLine(NEVER_THERE, LINE_MAX_BYTES);
        if (found >= 0) {
            throw new IncorrectNewLineException("unterminated line in a chunked body");
        }
        int length = -found - 1;
        String line = length == 0 ? "" : reader.readAsciiString(length);
        reader.skip(2);
        return line;
    }
}
