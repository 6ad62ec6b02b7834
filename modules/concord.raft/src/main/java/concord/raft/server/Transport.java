package concord.raft.server;

import concord.core.Settings;
import concord.core.spi.Surroundings;
import concord.core.value.DiskReserve;
import concord.raft.net.GrpcTransport;
import concord.raft.net.SerializingInterceptor;
import concord.raft.net.SnapshotReceiver;
import concord.raft.peer.PeerService;
import concord.raft.peer.RecipientInterceptor;
import concord.raft.peer.WireInterceptor;
import java.nio.file.Path;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.jspecify.annotations.Nullable;

/// The transport between members.
///
/// @param properties Ratis' settings
/// @param parameters objects that Ratis passes to the transport
public record Transport(RaftProperties properties, Parameters parameters) {

    /// The transport of a cluster member: Ratis' gRPC server with Concord's peer service added.
    ///
    /// @param tls the TLS configuration, or null for plaintext
    public static Transport grpc(
            Settings settings,
            Path directory,
            PeerService service,
            GrpcTransport.Parts parts,
            Surroundings.Wire wire,
            @Nullable GrpcTlsConfig tls) {
        String node = settings.get(Settings.NODE_ID);
        Parameters parameters = new Parameters();
        GrpcTransport.use(parameters, parts);
        GrpcConfigKeys.Server.setServicesCustomizer(
                parameters,
                (builder, ignored) -> {
                    SerializingInterceptor serializing = parts.serializing();
                    parts.links().loop().serve(builder);
                    builder.directExecutor();
                    builder.callExecutor(
                            new CallThreads(
                                    parts.links().loop(), service, parts.receiver(), serializing));
                    builder.addService(service.definition());
                    builder.intercept(parts.receiver()); // the first is closest to Ratis
                    builder.intercept(new SnapshotReceiver(directory, DiskReserve.of(settings)));
                    builder.intercept(serializing);
                    builder.intercept(new RecipientInterceptor(node, parts.check()));
                    if (!wire.equals(Surroundings.Wire.OPEN)) {
                        builder.intercept(new WireInterceptor(node, wire));
                    }
                    return builder;
                });
        if (tls != null) {
            GrpcConfigKeys.TLS.setConf(parameters, tls);
        }
        return new Transport(RatisConfiguration.cluster(settings, directory), parameters);
    }
}
