package concord.web.grpc.wire;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataReader.InsufficientDataAvailableException;
import io.helidon.common.buffers.DataWriter;
import io.helidon.http.http2.Http2ErrorCode;
import io.helidon.http.http2.Http2Exception;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// The frames of a client, as Helidon has to see them.
///
/// Header blocks are whole and written out ([HeaderBlocks]). Frames of a stream that is over are
/// left out: a client that cancels a call may send the rest of it behind the reset, and resets it
/// once more for each message that was on its way. Helidon ends the connection for that, with all
/// other calls on it, where only the stream is concerned (RFC 9113 §5.1).
///
/// Each frame is looked at when Helidon asks for it: those before it have had their effect by then,
/// on which streams are over.
final class ReceivedFrames {

    private static final int PREFACE_BYTES = 24;
    private static final int PRIORITY_BYTES = 5;
    private static final byte[] NOTHING = {};

    /// Headers that are too long are read to their end, so that their request can be refused. Those
    /// that are so many times too long have none.
    private static final int PATIENCE = 4;

    private final DataReader source;
    private final DataWriter answers;
    private final Streams streams;
    private final HeaderBlocks headers;
    private final int headersMaxBytes;

    /// Bytes that have come, and how many of them are done with.
    private byte[] bytes = NOTHING;

    private int at;

    /// How many bytes are missing of the frame that goes on, or is left out.
    private int rest = PREFACE_BYTES;

    private boolean leftOut;

    /// The stream whose headers go on in the next frame, 0 when there is none; whether it ends with
    /// them, and the part of them that has come.
    private int unfinished;

    private boolean last;
    private final ByteArrayOutputStream block = new ByteArrayOutputStream();

    /// @param answers takes frames for the client that Helidon has no part in
    /// @param headersMaxBytes how long the headers of a request may be
    ReceivedFrames(DataReader source, DataWriter answers, Streams streams, int headersMaxBytes) {
        this.source = source;
        this.answers = answers;
        this.streams = streams;
        this.headers = new HeaderBlocks(headersMaxBytes);
        this.headersMaxBytes = headersMaxBytes;
    }

    /// The frames for Helidon.
    DataReader reader() {
        return DataReader.create(this::next);
    }

    /// A frame, or a part of it; null at the end, as Helidon wants it.
    @SuppressWarnings("NullAway") // Helidon's supplier has no null contract
    private byte[] next() {
        while (true) {
            Integer cut = rest == 0 ? streams.nextCut() : null;
            if (cut != null) {
                return new Frames(cut, 16).reset(Http2ErrorCode.NO_ERROR).toByteArray();
            } else if (rest > 0 && at < bytes.length) {
                int from = at;
                at += Math.min(rest, bytes.length - from);
                rest -= at - from;
                if (!leftOut) {
                    return at - from == bytes.length ? bytes : Arrays.copyOfRange(bytes, from, at);
                }
            } else if (rest > 0 || !isReady()) {
                if (!receive()) {
                    return null;
                }
            } else if (isHeaders()) {
                byte[] frame = collected();
                if (frame.length > 0) {
                    return frame;
                }
            } else {
                leftOut = isLeftOut();
                rest = Frame.end(bytes, at) - at;
            }
        }
    }

    /// Waits for more bytes.
    ///
    /// @return false when there are none any more
    private boolean receive() {
        try {
            source.ensureAvailable();
        } catch (InsufficientDataAvailableException e) {
            return false;
        }
        int left = bytes.length - at;
        byte[] more = source.readBytes(source.available());
        if (left > 0) {
            byte[] both = Arrays.copyOfRange(bytes, at, at + left + more.length);
            System.arraycopy(more, 0, both, left, more.length);
            more = both;
        }
        bytes = more;
        at = 0;
        return true;
    }

    /// Whether enough has come of the next frame: of headers all.
    private boolean isReady() {
        if (bytes.length - at < Frame.HEADER_BYTES) {
            return false;
        }
        if (!isHeaders()) {
            if (unfinished != 0) {
                throw new Http2Exception(Http2ErrorCode.PROTOCOL, "header block is interrupted");
            }
            return true;
        }
        if (block.size() + Frame.length(bytes, at) > PATIENCE * headersMaxBytes) {
            throw new Http2Exception(Http2ErrorCode.ENHANCE_YOUR_CALM, "header block is too large");
        }
        return Frame.end(bytes, at) <= bytes.length;
    }

    private boolean isHeaders() {
        return unfinished == 0
                ? Frame.type(bytes, at) == Frame.HEADERS
                : Frame.type(bytes, at) == Frame.CONTINUATION
                        && Frame.stream(bytes, at) == unfinished;
    }

    /// Takes a frame of headers.
    ///
    /// @return one frame with all of them; nothing when they are not whole, or not for Helidon
    private byte[] collected() {
        int from = at + Frame.HEADER_BYTES;
        int end = Frame.end(bytes, at);
        int stream = Frame.stream(bytes, at);
        boolean whole = Frame.has(Frame.END_HEADERS, bytes, at);
        if (unfinished == 0) {
            last = Frame.has(Frame.END_STREAM, bytes, at);
            int padding = 0;
            if (Frame.has(Frame.PADDED, bytes, at) && from < end) {
                padding = bytes[from++] & 0xFF;
            }
            if (Frame.has(Frame.PRIORITY, bytes, at)) {
                from += PRIORITY_BYTES;
            }
            if (from + padding > end) {
                throw new Http2Exception(
                        Http2ErrorCode.PROTOCOL, "padding exceeds the HEADERS payload");
            }
            block.write(bytes, from, end - padding - from);
        } else {
            block.write(bytes, from, end - from);
        }
        at = end;
        unfinished = whole ? 0 : stream;
        if (!whole) {
            return NOTHING;
        }
        byte[] fields = headers.writtenOut(block.toByteArray());
        block.reset();
        return begun(stream, fields);
    }

    /// @param fields null when there are too many
    private byte[] begun(int stream, byte @Nullable [] fields) {
        boolean trailers = streams.isOpen(stream);
        if (!streams.begin(stream)) {
            answer(new Frames(stream, 16).reset(Http2ErrorCode.REFUSED_STREAM));
            return NOTHING;
        }
        if (fields == null && !trailers) {
            streams.received(stream);
            Frames refusal = new Frames(stream, 32).headersTooLong();
            answer(last ? refusal : refusal.reset(Http2ErrorCode.NO_ERROR));
            return NOTHING;
        }
        if (last) {
            streams.received(stream);
        }
        byte[] read = fields == null || trailers ? NOTHING : fields; // nobody reads trailers
        var frame = new ByteArrayOutputStream(Frame.HEADER_BYTES + read.length);
        int flags = Frame.END_HEADERS | (last ? Frame.END_STREAM : 0);
        Frame.begin(frame, read.length, Frame.HEADERS, flags, stream);
        frame.writeBytes(read);
        return frame.toByteArray();
    }

    /// Whether Helidon is not to see the next frame.
    private boolean isLeftOut() {
        int stream = Frame.stream(bytes, at);
        int length = Frame.length(bytes, at);
        boolean over = streams.isOver(stream);
        return switch (Frame.type(bytes, at)) {
            case Frame.DATA -> {
                if (over && length > 0) {
                    answer(new Frames(0, 16).room(length)); // all streams share it
                } else if (Frame.has(Frame.END_STREAM, bytes, at)) {
                    streams.received(stream);
                }
                yield over;
            }
            case Frame.RST_STREAM -> {
                streams.reset(stream);
                yield over;
            }
            case Frame.WINDOW_UPDATE -> over;
            default -> false;
        };
    }

    private void answer(Frames frames) {
        answers.writeNow(BufferData.create(frames.toByteArray()));
    }
}
