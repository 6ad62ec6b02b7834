package concord.raft.peer;

import concord.core.spi.Surroundings;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.jspecify.annotations.Nullable;

/// Passes every incoming message and outgoing reply through a test's simulated network.
public final class WireInterceptor implements ServerInterceptor {

    private final String node;
    private final Surroundings.Wire wire;

    /// @param node this member's name
    public WireInterceptor(String node, Surroundings.Wire wire) {
        this.node = node;
        this.wire = wire;
    }

    @Override
    public <I, O> ServerCall.Listener<I> interceptCall(
            ServerCall<I, O> call, Metadata headers, ServerCallHandler<I, O> next) {
        Backward<I, O> backward = new Backward<>(call);
        return new Forward<>(next.startCall(backward, headers), backward);
    }

    /// The sender of a message, or empty if it names none.
    private static String sender(Object message) {
        if (message instanceof byte[] bytes) {
            return Request.read(bytes).from();
        }
        @Nullable RaftRpcRequestProto head = RaftHeader.of(message);
        return head == null ? "" : RaftHeader.from(head);
    }

    private final class Forward<I> extends SimpleForwardingServerCallListener<I> {
        private final Backward<I, ?> backward;

        Forward(ServerCall.Listener<I> listener, Backward<I, ?> backward) {
            super(listener);
            this.backward = backward;
        }

        @Override
        public void onMessage(I message) {
            String from = sender(message);
            backward.peer = from;
            wire.carry(
                    from,
                    node,
                    () -> {
                        synchronized (this) {
                            super.onMessage(message);
                        }
                    });
        }

        @Override
        public void onHalfClose() {
            wire.carry(
                    backward.peer,
                    node,
                    () -> {
                        synchronized (this) {
                            super.onHalfClose();
                        }
                    });
        }

        @Override
        public void onCancel() {
            synchronized (this) {
                super.onCancel();
            }
        }
    }

    private final class Backward<I, O> extends SimpleForwardingServerCall<I, O> {
        private volatile String peer = "";

        Backward(ServerCall<I, O> call) {
            super(call);
        }

        @Override
        public void sendMessage(O message) {
            wire.carry(
                    node,
                    peer,
                    () -> {
                        if (!isCancelled()) {
                            super.sendMessage(message);
                        }
                    });
        }

        @Override
        public void close(Status status, Metadata trailers) {
            wire.carry(
                    node,
                    peer,
                    () -> {
                        if (!isCancelled()) {
                            super.close(status, trailers);
                        }
                    });
        }
    }
}
