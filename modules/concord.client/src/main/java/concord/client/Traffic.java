package concord.client;

import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.Status;

/// Records what one attempt has sent and received.
final class Traffic extends ClientStreamTracer.Factory {

    /// The time that a byte takes on the slowest supported link, of 2 Mbit/s.
    private static final long BYTE_NANOS = 4_000;

    private volatile boolean begun;
    private volatile boolean out;
    private volatile long sentBytes;
    private volatile long activeNanos = System.nanoTime();

    /// Whether a failed attempt may have reached a server. One that reached none had no effect.
    ///
    /// After a connection failure, it is known whether anything was sent. A call that ended for
    /// another reason may have had its first bytes in flight.
    boolean mayHaveBeenSeen(Status failure) {
        return failure.getCode() == Status.Code.UNAVAILABLE ? out : begun;
    }

    /// Returns the time for which the request may be on its way without any sign of life.
    long sendingNanos() {
        return sentBytes * BYTE_NANOS;
    }

    /// Returns the time since the attempt began or last received something.
    long silentNanos() {
        return System.nanoTime() - activeNanos;
    }

    void received() {
        activeNanos = System.nanoTime();
    }

    @Override
    public ClientStreamTracer newClientStreamTracer(
            ClientStreamTracer.StreamInfo info, Metadata headers) {
        return new ClientStreamTracer() {
            @Override
            public void streamCreated(Attributes transport, Metadata sent) {
                begun = true;
            }

            @Override
            public void outboundHeaders() {
                out = true;
            }

            @Override
            public void outboundWireSize(long bytes) {
                sentBytes = bytes; // a request is one message
            }

            @Override
            public void inboundWireSize(long bytes) {
                received();
            }
        };
    }
}
