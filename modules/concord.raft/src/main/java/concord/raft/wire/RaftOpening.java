package concord.raft.wire;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;

/// The request that opens a stream of Raft. It holds for all messages, since a stream connects the
/// same two processes to its end.
///
/// @param from the caller's name
/// @param cluster the id of its cluster
/// @param to the member that it means to call
/// @param introduction what it knows of both disks (ADR 31)
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RaftOpening(String from, String cluster, String to, byte[] introduction) {

    /// Parses [#request].
    public static RaftOpening read(Request request) {
        ByteBuffer in = ByteBuffer.wrap(request.content());
        String to = Request.text(in, Byte.toUnsignedInt(in.get()));
        byte[] introduction = new byte[in.remaining()];
        in.get(introduction);
        return new RaftOpening(request.from(), request.cluster(), to, introduction);
    }

    /// The wire form.
    public Request request() {
        byte[] name = to.getBytes(StandardCharsets.UTF_8);
        return new Request(
                from,
                cluster,
                ByteBuffer.allocate(1 + name.length + introduction.length)
                        .put((byte) name.length)
                        .put(name)
                        .put(introduction)
                        .array());
    }

    /// The caller's cluster, as Ratis names it.
    public RaftGroupId group() {
        return RaftGroupId.valueOf(UUID.fromString(cluster));
    }

    /// The head that Ratis gives each request.
    RaftRpcRequestProto head(long call) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(from))
                .setReplyId(ByteString.copyFromUtf8(to))
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group()))
                .setCallId(call)
                .build();
    }
}
