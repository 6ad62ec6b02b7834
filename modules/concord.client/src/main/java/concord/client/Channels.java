package concord.client;

import concord.tls.ClientTls;
import concord.tls.TlsFile;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;

/// Holds one channel per server and selects the current server, which changes only when a call
/// fails. Any member can serve any request.
final class Channels implements AutoCloseable {

    /// The keepalive interval while calls are in flight, and the keepalive timeout.
    private static final long SILENCE_SECONDS = 10;

    private static final long SIGN_OF_LIFE_SECONDS = 5;

    private static final Metadata.Key<String> AUTHORIZATION =
            Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

    private final List<Endpoint> endpoints;
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final AtomicInteger current = new AtomicInteger();
    private final ClusterPin pin = new ClusterPin();
    private volatile boolean closed;

    /// @param authority the CA certificates to trust; if empty, Java's trust store
    /// @param own the client certificate and key for mutual TLS
    /// @param traces propagates the trace context of calls
    Channels(
            List<Endpoint> endpoints,
            Optional<String> token,
            Optional<Path> authority,
            Optional<Client.Certificate> own,
            Traces traces) {
        this.endpoints = endpoints;
        Optional<SslContext> tls =
                endpoints.stream().anyMatch(Endpoint::secure)
                        ? Optional.of(tls(authority, own))
                        : Optional.empty();
        for (Endpoint endpoint : endpoints) {
            channels.add(channel(endpoint, token, tls, traces));
        }
    }

    private ManagedChannel channel(
            Endpoint endpoint, Optional<String> token, Optional<SslContext> tls, Traces traces) {
        var builder =
                endpoint.hasUnderscore()
                        ? UnderscoreResolver.channelTo(endpoint)
                        : NettyChannelBuilder.forAddress(endpoint.host(), endpoint.port());
        builder.maxInboundMessageSize(Integer.MAX_VALUE) // as large as values may be
                .keepAliveTime(SILENCE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(SIGN_OF_LIFE_SECONDS, TimeUnit.SECONDS)
                .disableServiceConfigLookUp()
                .disableRetry(); // Calls decides on retries
        builder.intercept(traces, pin);
        token.map(Channels::withToken).ifPresent(builder::intercept);
        if (endpoint.secure()) {
            builder.sslContext(tls.orElseThrow());
        } else {
            builder.usePlaintext();
        }
        return builder.build();
    }

    private static ClientInterceptor withToken(String token) {
        Metadata headers = new Metadata();
        headers.put(AUTHORIZATION, "Bearer " + token);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    /// Creates a TLS context that reloads changed files for new connections.
    private static SslContext tls(Optional<Path> authority, Optional<Client.Certificate> own) {
        SSLContext context =
                ClientTls.context(
                        authority.map(file -> new TlsFile("authority", file)),
                        own.map(it ->
                                new ClientTls.Own(
                                        new TlsFile("certificate", it.chain()),
                                        new TlsFile("key", it.key()))),
                        System.getLogger("concord.client"));
        return new JdkSslContext(
                context,
                true,
                null,
                IdentityCipherSuiteFilter.INSTANCE,
                new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        "h2"),
                ClientAuth.NONE,
                new String[] {"TLSv1.3", "TLSv1.2"},
                false);
    }

    /// Returns the number of servers.
    int count() {
        return channels.size();
    }

    /// Returns the index of the current server.
    int current() {
        return current.get();
    }

    /// Returns the channel at an index.
    Channel channel(int number) {
        ManagedChannel channel = channels.get(number);
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            channel.resetConnectBackoff(); // Calls does its own backoff
        }
        return channel;
    }

    /// Waits until the connection is ready or has failed.
    ///
    /// @return false on timeout
    boolean awaitConnection(int number, long patienceNanos) throws InterruptedException {
        ManagedChannel channel = channels.get(number);
        long end = System.nanoTime() + patienceNanos;
        ConnectivityState state = channel.getState(true);
        while (state == ConnectivityState.IDLE || state == ConnectivityState.CONNECTING) {
            CountDownLatch changed = new CountDownLatch(1);
            channel.notifyWhenStateChanged(state, changed::countDown);
            if (!changed.await(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return false;
            }
            state = channel.getState(true);
        }
        return true;
    }

    /// Switches to the next server, unless another thread already has.
    void leave(int number) {
        current.compareAndSet(number, (number + 1) % channels.size());
    }

    /// Gives up the connection to a server. Its address may lead to another one next time.
    void disconnect(int number) {
        channels.get(number).enterIdle();
    }

    /// Whether the client is closed.
    boolean isClosed() {
        return closed;
    }

    @Override
    public void close() {
        closed = true;
        channels.forEach(ManagedChannel::shutdownNow);
        try {
            for (ManagedChannel channel : channels) {
                channel.awaitTermination(SIGN_OF_LIFE_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String toString() {
        return String.join(",", endpoints.stream().map(Endpoint::toString).toList());
    }
}
