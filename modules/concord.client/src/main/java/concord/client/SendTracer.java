package concord.client;

import io.grpc.Attributes;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.Status;

/// Records whether an attempt was sent. An attempt that reached no server had no effect.
final class SendTracer extends ClientStreamTracer.Factory {

    private volatile boolean begun;
    private volatile boolean out;

    /// Whether a failed attempt may have reached a server.
    ///
    /// After a connection failure, it is known whether anything was sent. A call that ended for
    /// another reason may have had its first bytes in flight.
    boolean mayHaveBeenSeen(Status failure) {
        return failure.getCode() == Status.Code.UNAVAILABLE ? out : begun;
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
        };
    }
}
