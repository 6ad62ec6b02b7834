package concord.web.grpc.wire;

import io.helidon.common.SerializationConfig;
import io.helidon.common.socket.SocketOptions;
import io.helidon.config.Config;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.grpc.GrpcRouting;
import io.helidon.webserver.grpc.GrpcService;
import io.helidon.webserver.http2.Http2Config;
import java.net.InetAddress;
import java.time.Duration;

/// Helidon's gRPC server with nothing of Concord's, on any port.
final class PlainHelidon implements AutoCloseable {

    private final WebServer server;

    PlainHelidon(GrpcService service) {
        this(service, Http2Config.create());
    }

    PlainHelidon(GrpcService service, Http2Config http2) {
        try {
            // Helidon would block deserialization for the other tests of this process.
            SerializationConfig.builder()
                    .onNoConfig(SerializationConfig.Action.IGNORE)
                    .onWrongConfig(SerializationConfig.Action.IGNORE)
                    .build()
                    .configure();
        } catch (IllegalArgumentException e) {
            // an earlier server has done it
        }
        server =
                WebServer.builder()
                        .address(InetAddress.getLoopbackAddress())
                        .connectionOptions(SocketOptions.builder().tcpNoDelay(true).build())
                        .shutdownHook(false)
                        .shutdownGracePeriod(Duration.ofMillis(1))
                        .addProtocol(http2)
                        .addRouting(routing(service))
                        .build()
                        .start();
    }

    static GrpcRouting.Builder routing(GrpcService service) {
        return GrpcRouting.builder().config(Config.empty()).service(service);
    }

    String address() {
        return "http://127.0.0.1:" + server.port();
    }

    @Override
    public void close() {
        server.stop();
    }
}
