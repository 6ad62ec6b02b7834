package concord.raft.net;

import concord.raft.peer.Addresses;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcFactory;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.util.ExitUtils;

/// Ratis' gRPC transport, extended to register appenders with [Followers] and to resolve members
/// through [Addresses].
public final class GrpcTransport implements RpcType {

    private static final String FOLLOWERS = "concord.followers";
    private static final String ADDRESSES = "concord.addresses";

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

    /// Passes the followers and addresses to the transport created with these parameters.
    public static void use(Parameters parameters, Followers followers, Addresses addresses) {
        parameters.put(FOLLOWERS, followers, Followers.class);
        parameters.put(ADDRESSES, addresses, Addresses.class);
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
        private final Followers followers;
        private final Addresses addresses;

        Factory(Parameters parameters) {
            super(parameters);
            this.followers = parameters.getNonNull(FOLLOWERS, Followers.class);
            this.addresses = parameters.getNonNull(ADDRESSES, Addresses.class);
        }

        @Override
        public GrpcServices newRaftServerRpc(RaftServer server) {
            return new ResolvingServices(
                    (GrpcServicesImpl) super.newRaftServerRpc(server), addresses);
        }

        @Override
        public LogAppender newLogAppender(
                RaftServer.Division server, LeaderState state, FollowerInfo follower) {
            EagerAppender appender = new EagerAppender(server, state, follower, followers);
            followers.add(appender);
            return appender;
        }
    }
}
