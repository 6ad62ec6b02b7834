package concord.web.grpc.wire;

import concord.core.ErrorCode;
import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import io.helidon.http.http2.FlowControl;
import io.helidon.http.http2.Http2ErrorCode;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/// The sending side of a stream. Sends block on flow control, so nothing is buffered for a slow
/// client.
///
/// All calls on a connection consume its window under one lock. Otherwise two calls could claim the
/// same credit and exceed the window, and the client would close the connection.
final class Outgoing {

    /// The bounds of the polling interval. There is no notification when the connection window
    /// opens.
    private static final long SHORTEST_WAIT_MILLIS = 1;

    private static final long LONGEST_WAIT_MILLIS = 100;
    private static final long PATIENCE_NANOS = 60_000_000_000L;

    private static final int OVERHEAD_BYTES = 192;

    private final DataWriter writer;
    private final int streamId;
    private final Streams streams;
    private final FlowControl.Outbound window;
    private final Lock room;
    private final String requestId;
    private boolean begun;
    private boolean withinMessage;

    Outgoing(
            DataWriter writer,
            int streamId,
            Streams streams,
            FlowControl.Outbound window,
            Lock room,
            String requestId) {
        this.writer = writer;
        this.streamId = streamId;
        this.streams = streams;
        this.window = window;
        this.room = room;
        this.requestId = requestId;
    }

    /// Sends a streamed message.
    ///
    /// @throws RefusalException if the call is aborted or the client stalls
    void message(byte[] framed, Call call, Method.Patience patience) {
        int sent = 0;
        long wait = SHORTEST_WAIT_MILLIS;
        long since = System.nanoTime();
        withinMessage = true;
        while (sent < framed.length) {
            int part = part(framed, sent);
            if (part > 0) {
                sent += part;
                wait = SHORTEST_WAIT_MILLIS;
                since = System.nanoTime();
                continue;
            }
            if (patience == Method.Patience.A_MINUTE
                    && System.nanoTime() - since > PATIENCE_NANOS) {
                throw Refusal.of(
                                ErrorCode.TIMEOUT,
                                "the client has read nothing for a minute; resume after the last"
                                        + " message, and read faster or request less")
                        .exception();
            }
            if (sent == 0) {
                withinMessage = false;
            }
            call.awaitChange(wait);
            call.check();
            withinMessage = true;
            wait = Math.min(2 * wait, LONGEST_WAIT_MILLIS);
        }
        withinMessage = false;
    }

    private int part(byte[] framed, int sent) {
        room.lock();
        try {
            int part =
                    Math.min(
                            framed.length - sent,
                            Math.min(window.getRemainingWindowSize(), window.maxFrameSize()));
            if (part > 0) {
                write(frames(part).data(framed, sent, part));
                window.decrementWindowSize(part);
            }
            return part;
        } finally {
            room.unlock();
        }
    }

    /// Completes the call successfully.
    ///
    /// @param last the response of a unary call; written together with headers and trailers if the
    ///   window allows
    void success(byte @Nullable [] last, Call call) {
        if (last == null) {
            write(frames(0).success());
        } else if (!sentAtOnce(last)) {
            message(last, call, Method.Patience.A_MINUTE);
            write(frames(0).success());
        }
    }

    private boolean sentAtOnce(byte[] last) {
        room.lock();
        try {
            if (last.length > Math.min(window.getRemainingWindowSize(), window.maxFrameSize())) {
                return false;
            }
            write(frames(last.length).data(last, 0, last.length).success());
            window.decrementWindowSize(last.length);
            return true;
        } finally {
            room.unlock();
        }
    }

    /// Fails the call, and resets the stream if the client is still sending.
    void refuse(Refusal refusal) {
        if (withinMessage) {
            write(frames(0).reset(Http2ErrorCode.CANCEL));
            return;
        }
        Frames frames = frames(0).refusal(refusal.with(Refusal.REQUEST_ID, requestId));
        write(streams.isReceiving(streamId) ? frames.reset(Http2ErrorCode.NO_ERROR) : frames);
    }

    private Frames frames(int dataBytes) {
        Frames frames = new Frames(streamId, dataBytes + OVERHEAD_BYTES);
        if (!begun) {
            begun = true;
            frames.begin(requestId);
        }
        return frames;
    }

    private void write(Frames frames) {
        try {
            writer.writeNow(BufferData.create(frames.toByteArray()));
        } catch (RuntimeException e) {
            throw new ConnectionLostException(e);
        }
    }
}
