package concord.client;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Resolves a host name with `_`, which gRPC's own resolver refuses. A fixed address would not do,
/// because a container may start later than the client, or restart with another address.
final class UnderscoreResolver extends NameResolver {

    private final Endpoint endpoint;
    private final Executor blocking;
    private @Nullable Listener2 listener;

    private UnderscoreResolver(Endpoint endpoint, Executor blocking) {
        this.endpoint = endpoint;
        this.blocking = blocking;
    }

    /// Returns a builder for a channel that uses this resolver.
    @SuppressWarnings("deprecation") // the alternative is a registry shared with the application
    static NettyChannelBuilder channelTo(Endpoint endpoint) {
        return NettyChannelBuilder.forTarget("dns:///" + endpoint.host())
                .nameResolverFactory(
                        new Factory() {
                            @Override
                            public NameResolver newNameResolver(URI target, Args args) {
                                return new UnderscoreResolver(
                                        endpoint,
                                        Objects.requireNonNull(args.getOffloadExecutor()));
                            }

                            @Override
                            public String getDefaultScheme() {
                                return "dns";
                            }
                        });
    }

    @Override
    public String getServiceAuthority() {
        return endpoint.host() + ":" + endpoint.port();
    }

    @Override
    public void start(Listener2 listener) {
        this.listener = listener;
        refresh();
    }

    @Override
    public void refresh() {
        Listener2 channel = Objects.requireNonNull(listener);
        blocking.execute(() -> resolve(channel));
    }

    private void resolve(Listener2 channel) {
        try {
            List<EquivalentAddressGroup> addresses =
                    Arrays.stream(InetAddress.getAllByName(endpoint.host()))
                            .map(address -> new InetSocketAddress(address, endpoint.port()))
                            .map(EquivalentAddressGroup::new)
                            .toList();
            channel.onResult(
                    ResolutionResult.newBuilder()
                            .setAddressesOrError(StatusOr.fromValue(addresses))
                            .build());
        } catch (UnknownHostException e) {
            channel.onError(Status.UNAVAILABLE.withDescription("unknown host").withCause(e));
        }
    }

    @Override
    public void shutdown() {
        // the executor belongs to the channel
    }
}
