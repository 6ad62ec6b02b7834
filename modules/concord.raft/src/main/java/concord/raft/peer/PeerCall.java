package concord.raft.peer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;

/// Concord's own RPCs between members, served by the same gRPC server as Ratis' RPCs.
public enum PeerCall {
    /// Returns the member's identity and cluster. Served to any caller.
    HELLO,
    /// A step of cluster formation.
    FORM,
    /// Returns the member's term, for a read barrier's quorum check.
    TERM,
    /// Returns the index that a read starting now must see. Sent to the leader.
    READ_INDEX,
    /// Returns the log time. Sent to the leader, or by a newly elected leader to all members.
    CLOCK,
    /// Lists or changes the members. Sent to the leader.
    MANAGE,
    /// Returns the hash of the member's state at an index.
    STATE_HASH,
    /// Streams log entries to the leader.
    PROPOSE;

    static final String SERVICE = "concord.Peers";

    @SuppressWarnings("ImmutableEnumChecker") // immutable, but not annotated as such
    private final MethodDescriptor<byte[], byte[]> method;

    PeerCall() {
        MethodDescriptor.MethodType type =
                name().equals("PROPOSE")
                        ? MethodDescriptor.MethodType.BIDI_STREAMING
                        : MethodDescriptor.MethodType.UNARY;
        this.method =
                MethodDescriptor.<byte[], byte[]>newBuilder()
                        .setType(type)
                        .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name()))
                        .setRequestMarshaller(new Bytes())
                        .setResponseMarshaller(new Bytes())
                        .build();
    }

    MethodDescriptor<byte[], byte[]> method() {
        return method;
    }

    /// A read waits for the replies to [#TERM] and [#READ_INDEX], so the connection's thread
    /// handles them itself. Their continuations must not block.
    CallOptions options() {
        return this == TERM || this == READ_INDEX
                ? CallOptions.DEFAULT.withExecutor(Runnable::run)
                : CallOptions.DEFAULT;
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
