package concord.web.grpc.wire;

import io.helidon.http.http2.FlowControl;

/// How much a stream may send before the client grants more (RFC 9113 §6.9). It is the smaller of
/// the stream's window and the connection's.
interface SendWindow {

    /// The most bytes that the next DATA frame may have.
    int room();

    /// Records bytes that were sent.
    void use(int bytes);

    /// The window of a stream of Helidon's.
    static SendWindow of(FlowControl.Outbound window) {
        return new SendWindow() {
            @Override
            public int room() {
                return Math.min(window.getRemainingWindowSize(), window.maxFrameSize());
            }

            @Override
            public void use(int bytes) {
                window.decrementWindowSize(bytes);
            }
        };
    }
}
