package concord.raft.peer;

import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/// Rejects Raft messages addressed to another member.
///
/// Addresses are reused when machines are replaced, so one member may receive another's entries.
/// Ratis would accept them, and the leader would count one disk twice.
public final class RecipientInterceptor implements ServerInterceptor {

    private final String node;

    /// @param node this member's name
    public RecipientInterceptor(String node) {
        this.node = node;
    }

    @Override
    public <I, O> ServerCall.Listener<I> interceptCall(
            ServerCall<I, O> call, Metadata headers, ServerCallHandler<I, O> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean refused;

            @Override
            public void onMessage(I message) {
                if (refused) {
                    return;
                }
                @Nullable RaftRpcRequestProto head = RaftHeader.of(message);
                if (head == null || RaftHeader.to(head).equals(node)) {
                    super.onMessage(message);
                } else {
                    refused = true;
                    call.close(
                            Status.UNAVAILABLE.withDescription(
                                    "this is " + node + ", not " + RaftHeader.to(head)),
                            new Metadata());
                }
            }

            @Override
            public void onHalfClose() {
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }
}
