package concord.web.grpc.frame;

import io.helidon.http.http2.Http2ErrorCode;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// Builds a sequence of HTTP/2 frames, so that the headers, data and trailers of a short response
/// take one socket write instead of three.
///
/// Headers are literals without indexing (RFC 7541 §6.2.2), which work with any dynamic table size.
public final class Frames {

    /// The size of a header field with a generated request id.
    private static final int REQUEST_ID_BYTES = 40;

    /// A dynamic table size update to zero (§6.3), which starts the response headers. A client that
    /// lowers the table size expects an update in the first response (§4.2).
    public static final int NO_TABLE = 0x20;

    /// The index of `:status` in the HPACK static table.
    private static final int STATUS = 8;

    private static final byte[] BEGIN = begin();
    private static final byte[] SUCCESS = block(Map.of("grpc-status", "0"));

    private final int streamId;
    private final ByteArrayOutputStream bytes;

    /// @param room the estimated size in bytes
    public Frames(int streamId, int room) {
        this.streamId = streamId;
        this.bytes = new ByteArrayOutputStream(room);
    }

    private static byte[] begin() {
        var block = new ByteArrayOutputStream();
        block.write(NO_TABLE);
        block.write(0x88); // `:status: 200`, of the static table
        block.writeBytes(block(Map.of("content-type", "application/grpc")));
        return block.toByteArray();
    }

    /// Encodes a header block. Names must be lowercase.
    private static byte[] block(Map<String, String> fields) {
        var block = new ByteArrayOutputStream();
        fields.forEach((name, value) -> field(block, name, value));
        return block.toByteArray();
    }

    private static void field(ByteArrayOutputStream block, String name, String value) {
        block.write(0); // a literal without indexing, with a new name
        text(block, name);
        text(block, value);
    }

    /// Writes a string literal without Huffman coding.
    public static void text(ByteArrayOutputStream block, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        integer(block, 7, bytes.length);
        block.writeBytes(bytes);
    }

    /// Writes an integer with an N-bit prefix and zero high bits (RFC 7541 §5.1).
    public static void integer(ByteArrayOutputStream block, int bits, int value) {
        int most = (1 << bits) - 1;
        if (value < most) {
            block.write(value);
            return;
        }
        block.write(most);
        int left = value - most;
        for (; left >= 128; left >>>= 7) {
            block.write((left & 127) | 128);
        }
        block.write(left);
    }

    /// Adds the response headers.
    ///
    /// @param fields names, each followed by its value; a field with an empty value is omitted
    public Frames begin(String... fields) {
        var block = new ByteArrayOutputStream(BEGIN.length + Frame.HEADER_BYTES + REQUEST_ID_BYTES);
        block.writeBytes(BEGIN);
        for (int i = 0; i < fields.length; i += 2) {
            if (!fields[i + 1].isEmpty()) {
                field(block, fields[i], fields[i + 1]);
            }
        }
        return frame(Frame.HEADERS, Frame.END_HEADERS, block.toByteArray(), 0, block.size());
    }

    /// Adds a DATA frame with part of a message.
    public Frames data(byte[] message, int from, int length) {
        return frame(Frame.DATA, 0, message, from, length);
    }

    /// Adds the trailers of a successful call.
    public Frames success() {
        return frame(
                Frame.HEADERS, Frame.END_HEADERS | Frame.END_STREAM, SUCCESS, 0, SUCCESS.length);
    }

    /// Adds the trailers of a failed call.
    public Frames refusal(int status, String message, Map<String, String> trailers) {
        var block = new ByteArrayOutputStream();
        block.writeBytes(
                block(
                        Map.of(
                                "grpc-status",
                                Integer.toString(status),
                                "grpc-message",
                                PercentEncoded.of(message))));
        block.writeBytes(block(trailers));
        return frame(
                Frame.HEADERS,
                Frame.END_HEADERS | Frame.END_STREAM,
                block.toByteArray(),
                0,
                block.size());
    }

    /// Adds the complete response to a request with oversized headers.
    public Frames headersTooLong() {
        var block = new ByteArrayOutputStream();
        block.write(NO_TABLE);
        integer(block, 4, STATUS);
        text(block, "431");
        int flags = Frame.END_HEADERS | Frame.END_STREAM;
        return frame(Frame.HEADERS, flags, block.toByteArray(), 0, block.size());
    }

    /// Adds an RST_STREAM frame.
    public Frames reset(Http2ErrorCode why) {
        return integers(Frame.RST_STREAM, why.code());
    }

    /// Adds a WINDOW_UPDATE frame; on stream 0 it applies to the connection.
    public Frames room(int more) {
        return integers(Frame.WINDOW_UPDATE, more);
    }

    /// Adds a GOAWAY frame. The last stream id is filled in when it is sent.
    public Frames goAway() {
        return integers(Frame.GOAWAY, 0, Http2ErrorCode.NO_ERROR.code());
    }

    private Frames integers(int type, int... payload) {
        Frame.begin(bytes, Integer.BYTES * payload.length, type, 0, streamId);
        for (int value : payload) {
            Frame.integer(bytes, value);
        }
        return this;
    }

    private Frames frame(int type, int flags, byte[] payload, int from, int length) {
        Frame.begin(bytes, length, type, flags, streamId);
        bytes.write(payload, from, length);
        return this;
    }

    public byte[] toByteArray() {
        return bytes.toByteArray();
    }
}
