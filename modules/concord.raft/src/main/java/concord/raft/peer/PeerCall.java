package concord.raft.peer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import org.apache.ratis.thirdparty.io.grpc.Drainable;
import org.apache.ratis.thirdparty.io.grpc.KnownLength;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;

/// Concord's own RPCs between members, served by the same gRPC server as Ratis' RPCs.
/// [MultiplexedClient] sends their ordinals, so a new one goes last.
public enum PeerCall {
    /// Returns the member's identity and cluster. Served to any caller.
    HELLO,
    /// A step of cluster formation.
    FORM,
    /// Returns the member's term and its run, for a read barrier's quorum check.
    TERM,
    /// Returns the index that a read starting now must see. Sent to the leader.
    READ_INDEX,
    /// Returns the log time and its term. Sent to the leader, or by a newly elected leader to all
    /// members.
    CLOCK,
    /// Lists or changes the members. Sent to the leader.
    MANAGE,
    /// Returns the hash of the member's state at an index.
    STATE_HASH,
    /// Streams log entries to the leader.
    PROPOSE,
    /// The stream of a [MultiplexedClient].
    QUESTIONS,
    /// Like [#READ_INDEX] for a strong read, with the sender's term as its confirmation.
    READ_INDEX_IN_TERM;

    static final String SERVICE = "concord.Peers";

    @SuppressWarnings("ImmutableEnumChecker") // immutable, but not annotated as such
    private final MethodDescriptor<byte[], byte[]> method;

    PeerCall() {
        MethodDescriptor.MethodType type =
                name().equals("PROPOSE") || name().equals("QUESTIONS")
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

    @SuppressWarnings("EnumOrdinal") // see above
    byte number() {
        return (byte) ordinal();
    }

    MethodDescriptor<byte[], byte[]> method() {
        return method;
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] value) {
            return new Message(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream instanceof KnownLength
                        ? stream.readNBytes(stream.available())
                        : stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// Spares gRPC a buffer of 8 KiB for each message.
    private static final class Message extends ByteArrayInputStream implements Drainable {

        Message(byte[] bytes) {
            super(bytes);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            int length = count - pos;
            target.write(buf, pos, length);
            pos = count;
            return length;
        }
    }
}
