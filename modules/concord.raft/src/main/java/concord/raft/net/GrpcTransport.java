package concord.raft.net;

import concord.raft.peer.Addresses;
import concord.raft.peer.Links;
import concord.raft.peer.RecipientInterceptor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.util.ExitUtils;

/// Ratis' gRPC server, with Concord's [Appender] and connections.
public final class GrpcTransport implements RpcType {

    private static final String PARTS = "concord.parts";

    /// The parts of a member that its transport works with.
    ///
    /// @param links the connections to the other members
    /// @param addresses their addresses
    /// @param followers tracks them while this member leads
    /// @param receiver takes in appends while it follows
    /// @param serializing orders the requests that it receives
    /// @param introductions what this member says when it calls another, by name
    /// @param check checks what the others say
    /// @param dismissed called when a leader says that this member was removed; returns whether
    ///   Raft is to shut down
    public record Parts(
            Links links,
            Addresses addresses,
            Followers followers,
            AppendReceiver receiver,
            SerializingInterceptor serializing,
            Function<String, byte[]> introductions,
            RecipientInterceptor.Check check,
            BooleanSupplier dismissed) {

        /// The headers of a call to a member.
        Metadata headers(RaftPeerId to) {
            return RecipientInterceptor.headers(introductions.apply(to.toString()));
        }
    }

    // Ratis exits the process when it cannot listen, and also when any application thread dies. A
    // library must do neither.
    static {
        Thread.UncaughtExceptionHandler own = Thread.getDefaultUncaughtExceptionHandler();
        ExitUtils.disableSystemExit();
        ExitUtils.setTerminateOnUncaughtException(false);
        Thread.setDefaultUncaughtExceptionHandler(own);
    }

    /// Instantiated by Ratis, by class name.
    public GrpcTransport() {}

    /// Passes the parts to the transport created with these parameters.
    public static void use(Parameters parameters, Parts parts) {
        parameters.put(PARTS, parts, Parts.class);
    }

    @Override
    public String name() {
        return GrpcTransport.class.getName();
    }

    @Override
    public ServerFactory newFactory(Parameters parameters) {
        return new Factory(parameters);
    }

    private static final class Factory extends GrpcFactory {

        private final Parts parts;

        Factory(Parameters parameters) {
            super(parameters);
            this.parts = parameters.getNonNull(PARTS, Parts.class);
        }

        @Override
        public GrpcServices newRaftServerRpc(RaftServer server) {
            parts.receiver.serve(server);
            return new MemberRpc(super.newRaftServerRpc(server), parts);
        }

        @Override
        public LogAppender newLogAppender(
                RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            Appender appender = new Appender(server, state, follower, parts);
            parts.followers.add(appender);
            return appender;
        }
    }
}
