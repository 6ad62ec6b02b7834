package concord.raft.peer;

import java.util.Objects;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;

/// Rejects Raft calls that are meant for another member or another directory, or that a copy makes
/// or receives. So no vote or acknowledgement is counted for the wrong disk.
///
/// Addresses are reused when machines are replaced, and names when members are rebuilt. Ratis would
/// accept the messages, and the leader would count one disk for another.
public final class RecipientInterceptor implements ServerInterceptor {

    private static final Metadata.Key<byte[]> INTRODUCTION =
            Metadata.Key.of("concord-introduction-bin", Metadata.BINARY_BYTE_MARSHALLER);

    /// Checks the caller's introduction, without blocking.
    @FunctionalInterface
    public interface Check {
        /// The reason to reject the call, if there is one.
        ///
        /// @param cluster the id of the caller's cluster
        /// @param introduction empty from a member of 0.3.0
        Optional<String> objection(String cluster, String from, byte[] introduction);
    }

    private final String node;
    private final Check check;

    /// @param node this member's name
    public RecipientInterceptor(String node, Check check) {
        this.node = node;
        this.check = check;
    }

    /// The headers of a Raft call.
    public static Metadata headers(byte[] introduction) {
        Metadata headers = new Metadata();
        headers.put(INTRODUCTION, introduction);
        return headers;
    }

    @Override
    public <I, O> ServerCall.Listener<I> interceptCall(
            ServerCall<I, O> call, Metadata headers, ServerCallHandler<I, O> next) {
        byte[] introduction = Objects.requireNonNullElse(headers.get(INTRODUCTION), new byte[0]);
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            private boolean isChecked;
            private boolean isRefused;

            // A stream connects the same two processes to its end.
            @Override
            public void onMessage(I message) {
                if (!isChecked) {
                    isChecked = true;
                    Optional.ofNullable(RaftHeader.of(message))
                            .flatMap(head -> objection(head, introduction))
                            .ifPresent(why -> {
                                isRefused = true;
                                call.close(Status.UNAVAILABLE.withDescription(why), new Metadata());
                            });
                }
                if (!isRefused) {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!isRefused) {
                    super.onHalfClose();
                }
            }
        };
    }

    private Optional<String> objection(RaftRpcRequestProto head, byte[] introduction) {
        return RaftHeader.to(head).equals(node)
                ? check.objection(RaftHeader.cluster(head), RaftHeader.from(head), introduction)
                : Optional.of("this is " + node + ", not " + RaftHeader.to(head));
    }
}
