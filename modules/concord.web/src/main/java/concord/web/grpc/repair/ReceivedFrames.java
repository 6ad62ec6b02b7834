package concord.web.grpc.repair;

import concord.web.grpc.frame.Frame;
import concord.web.grpc.frame.Frames;
import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataReader.InsufficientDataAvailableException;
import io.helidon.common.buffers.DataWriter;
import io.helidon.http.http2.Http2ErrorCode;
import io.helidon.http.http2.Http2Exception;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Filters and rewrites a client's frames before Helidon reads them.
///
/// Header blocks are reassembled and expanded ([HeaderBlocks]), and settings are checked
/// ([ClientSettings]). Frames for closed streams are dropped: after cancelling a call, a client may
/// send remaining data and one more reset per message in flight. Helidon treats this as a
/// connection error and fails all other calls, although it affects only the stream (RFC 9113 §5.1).
///
/// The frames of a request that the [Bypass] takes are not passed on.
///
/// A frame is examined only when Helidon requests it, so that stream states reflect all earlier
/// frames.
///
/// Only the connection's thread uses it.
public final class ReceivedFrames {

    private static final int PREFACE_BYTES = 24;
    private static final int PRIORITY_BYTES = 5;
    private static final byte[] NOTHING = {};

    /// Oversized headers are read in full so that only their request fails, up to this multiple of
    /// the limit.
    private static final int OVERSIZE_FACTOR = 4;

    private final DataReader source;
    private final DataWriter answers;
    private final Streams streams;
    private final Bypass bypass;
    private final HeaderBlocks headers;
    private final int headersMaxBytes;

    /// The received bytes and the read position.
    private byte[] bytes = NOTHING;

    private int at;

    /// The remaining bytes of the frame being forwarded or dropped.
    private int rest = PREFACE_BYTES;

    private boolean leftOut;

    /// The stream that awaits a CONTINUATION frame (0 if none), its END_STREAM flag, and its
    /// partial header block.
    private int unfinished;

    private boolean last;
    private final ByteArrayOutputStream block = new ByteArrayOutputStream();

    /// @param answers sends frames to the client, bypassing Helidon
    /// @param headersMaxBytes the maximum size of request headers
    public ReceivedFrames(
            DataReader source,
            DataWriter answers,
            Streams streams,
            Bypass bypass,
            int headersMaxBytes) {
        this.bypass = bypass;
        this.source = source;
        this.answers = answers;
        this.streams = streams;
        this.headers = new HeaderBlocks(headersMaxBytes);
        this.headersMaxBytes = headersMaxBytes;
    }

    /// Returns the reader for Helidon.
    public DataReader reader() {
        return DataReader.create(this::next);
    }

    /// Returns all or part of a frame, or null at end of input, as Helidon expects.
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
            } else if (Frame.type(bytes, at) == Frame.SETTINGS) {
                byte[] frame = ClientSettings.known(bytes, at);
                ClientSettings.initialWindow(frame).ifPresent(bypass::initialWindow);
                at = Frame.end(bytes, at);
                return frame;
            } else {
                leftOut = isLeftOut();
                rest = Frame.end(bytes, at) - at;
            }
        }
    }

    /// Waits for more bytes.
    ///
    /// @return false at end of input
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

    /// Whether enough of the next frame is buffered. Headers and settings must be complete.
    private boolean isReady() {
        if (bytes.length - at < Frame.HEADER_BYTES) {
            return false;
        }
        if (!isHeaders()) {
            if (unfinished != 0) {
                throw new Http2Exception(Http2ErrorCode.PROTOCOL, "header block is interrupted");
            }
            if (Frame.type(bytes, at) == Frame.SETTINGS) {
                ClientSettings.checkLength(Frame.length(bytes, at));
            } else if (!bypass.mustSee(bytes, at)) {
                return true;
            }
            return Frame.end(bytes, at) <= bytes.length;
        }
        if (block.size() + Frame.length(bytes, at) > OVERSIZE_FACTOR * headersMaxBytes) {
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

    /// Consumes a HEADERS or CONTINUATION frame.
    ///
    /// @return one frame with the whole block; empty if the block is incomplete or dropped
    private byte[] collected() {
        int from = at + Frame.HEADER_BYTES;
        int end = Frame.end(bytes, at);
        int stream = Frame.stream(bytes, at);
        boolean isComplete = Frame.has(Frame.END_HEADERS, bytes, at);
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
        unfinished = isComplete ? 0 : stream;
        if (!isComplete) {
            return NOTHING;
        }
        byte[] fields = headers.writtenOut(block.toByteArray());
        block.reset();
        return begun(stream, fields);
    }

    /// @param fields null if the headers are too large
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
        } else if (!trailers && isTakenWhole(stream)) {
            return NOTHING;
        }
        byte[] read = fields == null || trailers ? NOTHING : fields; // trailers are unused
        var frame = new ByteArrayOutputStream(Frame.HEADER_BYTES + read.length);
        int flags = Frame.END_HEADERS | (last ? Frame.END_STREAM : 0);
        Frame.begin(frame, read.length, Frame.HEADERS, flags, stream);
        frame.writeBytes(read);
        return frame.toByteArray();
    }

    /// Consumes the next frame if it is the only data of a call that needs no stream of Helidon's.
    private boolean isTakenWhole(int stream) {
        if (bytes.length - at < Frame.HEADER_BYTES
                || Frame.type(bytes, at) != Frame.DATA
                || Frame.flags(bytes, at) != Frame.END_STREAM
                || Frame.stream(bytes, at) != stream
                || Frame.end(bytes, at) > bytes.length) {
            return false;
        }
        int end = Frame.end(bytes, at);
        boolean isTaken =
                bypass.take(stream, headers.fields(), bytes, at + Frame.HEADER_BYTES, end);
        at = isTaken ? end : at;
        return isTaken;
    }

    /// Whether to drop the next frame.
    private boolean isLeftOut() {
        int stream = Frame.stream(bytes, at);
        int length = Frame.length(bytes, at);
        boolean over = bypass.sees(bytes, at) || streams.isOver(stream);
        return switch (Frame.type(bytes, at)) {
            case Frame.DATA -> {
                if (over && length > 0) {
                    answer(new Frames(0, 16).room(length)); // refill the connection window
                } else if (Frame.has(Frame.END_STREAM, bytes, at)) {
                    streams.received(stream);
                }
                yield over;
            }
            case Frame.RST_STREAM -> {
                streams.cancelled(stream);
                yield over;
            }
            case Frame.WINDOW_UPDATE -> over;
            // Helidon would disconnect, although responses may be open or on their way (§6.8).
            // Only the client knows when it has them all, so it closes the connection.
            case Frame.GOAWAY -> true;
            default -> false;
        };
    }

    private void answer(Frames frames) {
        answers.writeNow(BufferData.create(frames.toByteArray()));
    }
}
