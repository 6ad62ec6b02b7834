package concord.raft.server;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Settings;
import concord.core.spi.Surroundings;
import concord.raft.net.AppendReceiver;
import concord.raft.net.Followers;
import concord.raft.net.GrpcTransport;
import concord.raft.net.SerializingInterceptor;
import concord.raft.peer.Addresses;
import concord.raft.peer.Links;
import concord.raft.peer.PeerService;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc.RaftServerProtocolServiceImplBase;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member's gRPC server, with a stand-in for Ratis that holds each request.
class TransportTest {

    @TempDir Path directory;

    private final Semaphore arrived = new Semaphore(0);
    private final Semaphore mayReturn = new Semaphore(0);

    @Test
    void raftRequestsReachRatisOneAtATime() throws Exception {
        Links links = new Links("n1", () -> "", null, 1 << 20);
        Server server = start(links);
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                        .usePlaintext()
                        .build();
        try {
            requestVote(channel, "n2");
            assertTrue(arrived.tryAcquire(20, SECONDS));

            requestVote(channel, "n3");
            assertFalse(arrived.tryAcquire(500, MILLISECONDS), "overtook the first request");

            mayReturn.release();
            assertTrue(arrived.tryAcquire(20, SECONDS));
        } finally {
            mayReturn.release(2);
            channel.shutdownNow();
            server.shutdownNow();
            links.close();
        }
    }

    private Server start(Links links) throws IOException {
        PeerService.Handler unused =
                (PeerService.Handler)
                        Proxy.newProxyInstance(
                                getClass().getClassLoader(),
                                new Class<?>[] {PeerService.Handler.class},
                                (_, _, _) -> null);
        Transport transport =
                Transport.grpc(
                        Settings.parse(Map.of("node.id", "n1")),
                        directory,
                        new PeerService(unused),
                        new GrpcTransport.Parts(
                                links,
                                new Addresses(),
                                new Followers(),
                                new AppendReceiver(() -> -1, _ -> {}),
                                new SerializingInterceptor(),
                                _ -> new byte[0],
                                (_, _, _) -> Optional.empty(),
                                () -> true),
                        Surroundings.Wire.OPEN,
                        null);
        NettyServerBuilder builder =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
                        .addService(new Holding());
        return GrpcConfigKeys.Server.servicesCustomizer(transport.parameters())
                .customize(builder, EnumSet.of(GrpcServices.Type.SERVER))
                .build()
                .start();
    }

    private static void requestVote(ManagedChannel channel, String candidate) {
        RaftRpcRequestProto.Builder header =
                RaftRpcRequestProto.newBuilder()
                        .setRequestorId(ByteString.copyFromUtf8(candidate))
                        .setRaftGroupId(
                                ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.randomId()))
                        .setReplyId(ByteString.copyFromUtf8("n1"));
        var _ =
                RaftServerProtocolServiceGrpc.newFutureStub(channel)
                        .requestVote(
                                RequestVoteRequestProto.newBuilder()
                                        .setServerRequest(header)
                                        .build());
    }

    private final class Holding extends RaftServerProtocolServiceImplBase {
        @Override
        public void requestVote(
                RequestVoteRequestProto request, StreamObserver<RequestVoteReplyProto> reply) {
            arrived.release();
            mayReturn.acquireUninterruptibly();
        }
    }
}
