package concord.web.grpc.wire;

import io.helidon.webserver.http2.spi.Http2SubProtocolSelector.SubProtocolHandler;

/// A stream that its connection tracks until both sides have closed it.
sealed interface LiveStream extends SubProtocolHandler permits GrpcStream, RefusedStream {

    /// Releases the stream's thread after the connection has closed.
    void connectionLost();

    /// Ends an open-ended call at server shutdown.
    void stop();

    /// Fails the call if a message is overdue. Called periodically.
    void checkTimeout();

    /// Whether the call has finished.
    boolean isFinished();
}
