package concord.raft.net;

import concord.raft.peer.Addresses;
import concord.raft.peer.Peer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.protocol.RaftServerAsynchronousProtocol;

/// Wraps Ratis' gRPC services to support address changes: Ratis gets names instead of addresses,
/// and connections to an old address are replaced.
public final class ResolvingServices implements GrpcServices {

    private final GrpcServicesImpl services;
    private final Addresses addresses;
    private final MemberResolver names;

    ResolvingServices(GrpcServicesImpl services, Addresses addresses) {
        this.services = services;
        this.addresses = addresses;
        this.names = new MemberResolver(addresses);
    }

    /// The wrapped services, which Ratis' appenders need.
    GrpcServicesImpl services() {
        return services;
    }

    /// Called for every configuration in the log, including repeated ones.
    @Override
    public void addRaftPeers(Collection<RaftPeer> peers) {
        peers.forEach(each -> Peer.of(each).ifPresent(this::add));
    }

    private void add(Peer peer) {
        boolean hasMoved = addresses.configured(peer);
        services.addRaftPeers(
                List.of(
                        RaftPeer.newBuilder()
                                .setId(peer.id())
                                .setAddress(names.target(peer.id()))
                                .build()));
        if (hasMoved) {
            reconnect(peer.id());
        }
    }

    /// Records an address that a member announced and that was verified.
    public void told(Peer peer) {
        if (addresses.told(peer)) {
            reconnect(peer.id());
        }
    }

    /// Replaces the connection to a member that has moved or seems stuck: after a partition TCP
    /// retransmits at growing intervals, up to minutes. Closing the old connection can take
    /// seconds, so it runs in the background.
    public void reconnect(String id) {
        Thread.ofPlatform()
                .daemon()
                .name("concord-reconnect")
                .start(() -> services.getProxies().resetProxy(RaftPeerId.valueOf(id)));
    }

    @Override
    public void start() throws IOException {
        services.start();
    }

    @Override
    public void close() throws IOException {
        services.close();
        names.close();
    }

    @Override
    public RpcType getRpcType() {
        return services.getRpcType();
    }

    @Override
    public InetSocketAddress getInetSocketAddress() {
        return services.getInetSocketAddress();
    }

    @Override
    public InetSocketAddress getClientServerAddress() {
        return services.getClientServerAddress();
    }

    @Override
    public InetSocketAddress getAdminServerAddress() {
        return services.getAdminServerAddress();
    }

    @Override
    public void handleException(RaftPeerId id, Exception e, boolean reconnect) {
        services.handleException(id, e, reconnect);
    }

    @Override
    public void notifyNotLeader(RaftGroupId group) {
        services.notifyNotLeader(group);
    }

    @Override
    public RaftServerAsynchronousProtocol async() {
        return services.async();
    }

    @Override
    public RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException {
        return services.requestVote(request);
    }

    @Override
    public AppendEntriesReplyProto appendEntries(AppendEntriesRequestProto request)
            throws IOException {
        return services.appendEntries(request);
    }

    @Override
    public InstallSnapshotReplyProto installSnapshot(InstallSnapshotRequestProto request)
            throws IOException {
        return services.installSnapshot(request);
    }

    @Override
    public StartLeaderElectionReplyProto startLeaderElection(
            StartLeaderElectionRequestProto request) throws IOException {
        return services.startLeaderElection(request);
    }
}
