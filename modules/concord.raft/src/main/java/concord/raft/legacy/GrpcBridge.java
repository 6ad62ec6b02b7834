package concord.raft.legacy;

import concord.raft.tls.PeerTls;
import concord.raft.wire.FrameLink;
import concord.raft.wire.Pipe;
import concord.raft.wire.Sockets;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.bootstrap.Bootstrap;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOption;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.local.LocalAddress;
import org.apache.ratis.thirdparty.io.netty.channel.local.LocalChannel;
import org.apache.ratis.thirdparty.io.netty.channel.local.LocalServerChannel;
import org.apache.ratis.thirdparty.io.netty.channel.nio.NioEventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.DefaultThreadFactory;
import org.jspecify.annotations.Nullable;

/// A gRPC client and server for one member, on a thread of their own. Each starts when it is
/// needed.
///
/// The server has no port. It gets its bytes from the Raft port, and so only after mutual TLS.
public final class GrpcBridge implements AutoCloseable {

    private static final int CLOSE_SECONDS = 5;
    private static final int FIRST_JAVA_THAT_WARNS = 24;

    // Ratis' jar has none of Netty's native libraries, and Java warns of Unsafe unless it is
    // allowed.
    static {
        setNetty("transport.noNative");
        setNetty("handler.ssl.noOpenSsl");
        if (Runtime.version().feature() >= FIRST_JAVA_THAT_WARNS
                && !"allow".equals(System.getProperty("sun.misc.unsafe.memory.access"))) {
            setNetty("noUnsafe");
        }
    }

    private final Sockets sockets;
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable EventLoopGroup thread;
    private @Nullable Server server;
    private boolean isClosed;

    /// Starts nothing yet.
    public GrpcBridge(Sockets sockets) {
        this.sockets = sockets;
    }

    private static void setNetty(String flag) {
        System.getProperties().putIfAbsent("org.apache.ratis.thirdparty.io.netty." + flag, "true");
    }

    /// Connects to a member of 0.3.0. It blocks while classes load.
    public FrameLink dial(
            String host, int port, @Nullable PeerTls tls, FrameLink.Receiver receiver) {
        NettyChannelBuilder channel =
                NettyChannelBuilder.forAddress(host, port)
                        .proxyDetector(ignored -> null)
                        .disableRetry()
                        .directExecutor()
                        .eventLoopGroup(thread())
                        .channelType(NioSocketChannel.class)
                        // A fixed window spares the ping that gRPC sends to size it after replies.
                        .flowControlWindow(NettyChannelBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
                        .maxInboundMessageSize(sockets.messageMaxBytes());
        channel = tls == null ? channel.usePlaintext() : channel.sslContext(context(tls));
        return GrpcLink.over(channel.build(), sockets.loop(), receiver);
    }

    private static SslContext context(PeerTls tls) {
        return GrpcUtil.buildSslContextForClient(
                GrpcTlsConfig.newBuilder()
                        .setKeyManager(tls.keys())
                        .setTrustManager(tls.trust())
                        .setMutualTls(true)
                        .setProtocols(tls.protocols().toArray(String[]::new))
                        .setCipherSuites(tls.suites().toArray(String[]::new))
                        .setSslProvider(SslProvider.JDK)
                        .build());
    }

    /// Serves a connection from a member of 0.3.0. Called on the network thread.
    ///
    /// @param service serves the frames of a link; the same for all connections
    public Pipe.Reader serve(Pipe pipe, Function<FrameLink, FrameLink.Receiver> service) {
        return Relay.start(pipe, sockets.loop(), handler -> connect(handler, service));
    }

    private Channel connect(ChannelHandler handler, Function<FrameLink, FrameLink.Receiver> service)
            throws IOException {
        return new Bootstrap()
                .group(thread())
                .channel(LocalChannel.class)
                .handler(handler)
                .connect(server(service).getListenSockets().getFirst())
                .syncUninterruptibly()
                .channel();
    }

    private Server server(Function<FrameLink, FrameLink.Receiver> service) throws IOException {
        lock.lock();
        try {
            if (server == null) {
                server =
                        NettyServerBuilder.forAddress(
                                        new LocalAddress(UUID.randomUUID().toString()))
                                .channelType(LocalServerChannel.class)
                                .withChildOption(ChannelOption.SO_KEEPALIVE, null)
                                .bossEventLoopGroup(thread())
                                .workerEventLoopGroup(thread())
                                .directExecutor()
                                .flowControlWindow(NettyServerBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
                                .maxInboundMessageSize(sockets.messageMaxBytes())
                                .addServices(GrpcCall.services(sockets.loop(), service))
                                .build()
                                .start();
            }
            return server;
        } finally {
            lock.unlock();
        }
    }

    private EventLoopGroup thread() {
        lock.lock();
        try {
            if (isClosed) {
                throw new IllegalStateException("this member is closed");
            } else if (thread == null) {
                thread = new NioEventLoopGroup(1, new DefaultThreadFactory("concord-grpc", true));
            }
            return thread;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            isClosed = true;
            if (server != null) {
                server.shutdownNow();
            }
            if (thread != null) {
                thread.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                        .awaitUninterruptibly(CLOSE_SECONDS, TimeUnit.SECONDS);
            }
        } finally {
            lock.unlock();
        }
    }
}
