package concord.raft.net;

import concord.core.log.QueuedLogger;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Peer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.ExecutionException;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;

/// Ratis' gRPC server, with Concord's connections in place of its clients. Those would keep a
/// member's first address for ever, and open two more connections to each.
final class MemberRpc implements GrpcServices {

    private static final Duration CALL_LIMIT = Duration.ofSeconds(3);

    private final GrpcServices server;
    private final GrpcTransport.Parts parts;

    MemberRpc(GrpcServices server, GrpcTransport.Parts parts) {
        this.server = server;
        this.parts = parts;
    }

    /// Called for every configuration in the log, including repeated ones.
    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        peers.forEach(each -> Peer.of(each).ifPresent(parts.addresses()::configured));
    }

    /// A leader tells a candidate that it does not know to shut down.
    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        RequestVoteReplyProto reply =
                call(
                        RaftServerProtocolServiceGrpc.getRequestVoteMethod(),
                        request.getServerRequest(),
                        request);
        return reply.getShouldShutdown() && !parts.dismissed().getAsBoolean()
                ? reply.toBuilder().setShouldShutdown(false).build()
                : reply;
    }

    /// The reply is often lost, because a leader that hands over closes at once. Ratis would log
    /// that with a stack trace, although only the election counts.
    @Override
    public StartLeaderElectionReplyProto startLeaderElection(
            StartLeaderElectionRequestProto request) {
        try {
            return call(
                    RaftServerProtocolServiceGrpc.getStartLeaderElectionMethod(),
                    request.getServerRequest(),
                    request);
        } catch (IOException e) {
            QueuedLogger.named("concord.raft")
                    .log(System.Logger.Level.DEBUG, "a transfer was not confirmed", e);
            return StartLeaderElectionReplyProto.getDefaultInstance();
        }
    }

    private <I, O> O call(MethodDescriptor<I, O> method, RaftRpcRequestProto head, I request)
            throws IOException {
        RaftPeerId member = RaftPeerId.valueOf(head.getReplyId());
        Endpoint to = parts.addresses().require(member.toString());
        try {
            return parts.links()
                    .control(to)
                    .call(method, parts.headers(member), request, CALL_LIMIT)
                    .get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while calling " + to);
        }
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
            throws IOException {
        return server.appendEntries(request); // refused: only Ratis' default appender calls it
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
            throws IOException {
        return server.installSnapshot(request); // likewise
    }

    /// A [Connection] handles its own failures.
    @Override
    public void handleException(RaftPeerId id, Exception e, boolean reconnect) {}

    @Override
    public void start() throws IOException {
        server.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    @Override
    public RpcType getRpcType() {
        return server.getRpcType();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return server.getInetSocketAddress();
    }
}
