package concord.web.grpc.wire;

import io.helidon.http.http2.Http2ErrorCode;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Tracks the state of a connection's streams from the frames of both peers (RFC 9113 §5.1).
///
/// This supplies the last stream id in GOAWAY, which must be exact: the client retries all later
/// requests, including writes.
final class Streams {

    private static final int PROTOCOL = Http2ErrorCode.PROTOCOL.code();

    /// The streams on which the client may still send, and those that await a complete response.
    private final Set<Integer> receiving = new HashSet<>();

    private final Set<Integer> answering = new HashSet<>();

    /// Streams that the server reset while the client was sending. Helidon still expects their
    /// data.
    private final Queue<Integer> cut = new ArrayDeque<>();

    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private int newest;
    private boolean leaving;

    /// Opens a stream if its id is new.
    ///
    /// @return false if the stream is closed or arrives after GOAWAY
    synchronized boolean begin(int stream) {
        if (isOver(stream)) {
            return false;
        }
        if (stream > newest) {
            newest = stream;
            receiving.add(stream);
            answering.add(stream);
        }
        return true;
    }

    /// Whether a stream is closed or can never open, so that its frames are ignored.
    synchronized boolean isOver(int stream) {
        return stream != 0 && (stream <= newest || leaving) && !isOpen(stream);
    }

    /// Whether a stream is open in at least one direction.
    synchronized boolean isOpen(int stream) {
        return receiving.contains(stream) || answering.contains(stream);
    }

    /// Whether the client may still send on a stream.
    synchronized boolean isReceiving(int stream) {
        return receiving.contains(stream);
    }

    /// Whether all responses are complete.
    synchronized boolean areAnswered() {
        return answering.isEmpty();
    }

    /// Records the client's END_STREAM.
    synchronized void received(int stream) {
        receiving.remove(stream);
    }

    /// Records a reset by either peer.
    synchronized void reset(int stream) {
        receiving.remove(stream);
        answered(stream);
    }

    private void answered(int stream) {
        answering.remove(stream);
        completeIfOver();
    }

    private void completeIfOver() {
        if (leaving && answering.isEmpty()) {
            over.complete(null);
        }
    }

    /// Records outgoing frames. For GOAWAY, fills in the last accepted stream id and stops
    /// accepting streams.
    ///
    /// @param bytes holds whole frames between `from` (inclusive) and `to` (exclusive)
    synchronized void sent(byte[] bytes, int from, int to) {
        for (int at = from; at < to; at = Frame.end(bytes, at)) {
            int stream = Frame.stream(bytes, at);
            switch (Frame.type(bytes, at)) {
                case Frame.DATA, Frame.HEADERS -> {
                    if (Frame.has(Frame.END_STREAM, bytes, at)) {
                        answered(stream);
                    }
                }
                case Frame.RST_STREAM -> {
                    boolean waiting = receiving.contains(stream);
                    // Helidon itself discards streams that it resets with a protocol error.
                    if (waiting && Frame.integer(bytes, at + Frame.HEADER_BYTES) != PROTOCOL) {
                        cut.add(stream);
                    }
                    reset(stream);
                }
                case Frame.GOAWAY -> {
                    leaving = true;
                    Frame.replace(bytes, at + Frame.HEADER_BYTES, newest);
                    completeIfOver();
                }
                default -> {}
            }
        }
    }

    /// Returns the next reset stream that Helidon must stop waiting for, or null.
    synchronized @Nullable Integer nextCut() {
        return cut.poll();
    }

    /// Completes when GOAWAY and all responses have been sent.
    CompletableFuture<Void> over() {
        return over;
    }
}
