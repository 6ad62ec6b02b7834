package concord.raft.net;

import concord.raft.peer.Addresses;
import concord.raft.peer.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.jspecify.annotations.Nullable;

/// Lets gRPC resolve a member's name to its current address in [Addresses].
///
/// Ratis keeps a member's first address for as long as it runs, so it is given a stable name of the
/// form `concord-1:///n2` instead.
final class MemberResolver extends NameResolverProvider implements AutoCloseable {

    /// gRPC has one scheme registry per process, and a process may run several members.
    private static final AtomicInteger MADE = new AtomicInteger();

    private static final int USUAL_PRIORITY = 5;

    private final String scheme = "concord-" + MADE.incrementAndGet();
    private final Addresses addresses;

    MemberResolver(Addresses addresses) {
        this.addresses = addresses;
        NameResolverRegistry.getDefaultRegistry().register(this);
    }

    /// The gRPC target for a member.
    String target(String id) {
        return scheme + ":///" + id;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /// Lower than DNS, so that addresses without a scheme are unaffected.
    @Override
    protected int priority() {
        return USUAL_PRIORITY - 1;
    }

    @Override
    public String getDefaultScheme() {
        return scheme;
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return new Resolver(target.getPath().substring(1), args);
    }

    @Override
    public void close() {
        NameResolverRegistry.getDefaultRegistry().deregister(this);
    }

    /// The resolver of one connection. A member that moves gets a new connection, so the authority,
    /// which its certificate must match, is always its address.
    private final class Resolver extends NameResolver {
        private final String id;
        private final Args args;
        private final Optional<Endpoint> address;
        private boolean ended;
        private @Nullable Listener2 listener;

        Resolver(String id, Args args) {
            this.id = id;
            this.args = args;
            this.address = addresses.of(id);
        }

        @Override
        public String getServiceAuthority() {
            return address.map(Endpoint::toString).orElse(id);
        }

        @Override
        public void start(Listener2 told) {
            listener = told;
            refresh();
        }

        @Override
        public void refresh() {
            // Not virtual: an application that computes on all carriers would keep members apart.
            Thread.ofPlatform()
                    .daemon()
                    .name("concord-resolve")
                    .start(() -> {
                        ResolutionResult found =
                                ResolutionResult.newBuilder().setAddressesOrError(find()).build();
                        args.getSynchronizationContext().execute(() -> tell(found));
                    });
        }

        private void tell(ResolutionResult found) {
            if (listener != null && !ended) {
                listener.onResult2(found);
            }
        }

        private StatusOr<List<EquivalentAddressGroup>> find() {
            if (address.isEmpty()) {
                return StatusOr.fromStatus(
                        Status.UNAVAILABLE.withDescription("unknown address of member " + id));
            }
            Endpoint at = address.get();
            try {
                return StatusOr.fromValue(
                        Stream.of(InetAddress.getAllByName(at.host()))
                                .map(ip ->
                                        new EquivalentAddressGroup(
                                                new InetSocketAddress(ip, at.port())))
                                .toList());
            } catch (UnknownHostException e) {
                return StatusOr.fromStatus(
                        Status.UNAVAILABLE
                                .withDescription("host " + at.host() + " does not resolve")
                                .withCause(e));
            }
        }

        @Override
        public void shutdown() {
            ended = true;
        }
    }
}
