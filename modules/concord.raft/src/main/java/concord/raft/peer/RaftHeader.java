package concord.raft.peer;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.ReadIndexRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/// Reads the header of a Raft message, which names its sender and recipient.
final class RaftHeader {

    private RaftHeader() {}

    /// The header, or null if this is not a Raft message.
    static @Nullable RaftRpcRequestProto of(Object message) {
        return switch (message) {
            case AppendEntriesRequestProto m -> m.getServerRequest();
            case RequestVoteRequestProto m -> m.getServerRequest();
            case InstallSnapshotRequestProto m -> m.getServerRequest();
            case ReadIndexRequestProto m -> m.getServerRequest();
            case StartLeaderElectionRequestProto m -> m.getServerRequest();
            default -> null;
        };
    }

    /// The sender.
    static String from(RaftRpcRequestProto head) {
        return RaftPeerId.valueOf(head.getRequestorId()).toString();
    }

    /// The recipient.
    static String to(RaftRpcRequestProto head) {
        return RaftPeerId.valueOf(head.getReplyId()).toString();
    }

    /// The id of the sender's cluster.
    static String cluster(RaftRpcRequestProto head) {
        return RaftGroupId.valueOf(head.getRaftGroupId().getId()).getUuid().toString();
    }
}
