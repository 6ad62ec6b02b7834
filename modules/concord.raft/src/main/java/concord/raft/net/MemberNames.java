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

/// Lets gRPC connect to a member by its name, wherever [Addresses] has it at that time.
///
/// Ratis keeps the first address that it was told of a member for as long as it runs. So it is told
/// a name of the form `concord-1:///n2`, which stays the same.
final class MemberNames extends NameResolverProvider implements AutoCloseable {

    /// gRPC has one table of schemes in a process, in which there may be several members.
    private static final AtomicInteger MADE = new AtomicInteger();

    private static final int USUAL_PRIORITY = 5;

    private final String scheme = "concord-" + MADE.incrementAndGet();
    private final Addresses addresses;

    MemberNames(Addresses addresses) {
        this.addresses = addresses;
        NameResolverRegistry.getDefaultRegistry().register(this);
    }

    /// What gRPC is to connect to for a member.
    String target(String id) {
        return scheme + ":///" + id;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /// Below that of DNS, so that addresses without a scheme stay what they are.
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

    /// The resolver of one connection. A member that has moved is connected to anew, so the
    /// authority, which a certificate has to name, is that of its address.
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
            Thread.startVirtualThread(() -> {
                ResolutionResult found =
                        ResolutionResult.newBuilder().setAddressesOrError(find()).build();
                args.getSynchronizationContext().execute(() -> tell(found));
            });
        }

        private void tell(ResolutionResult found) {
            if (listener != null && !ended) {
                var _ = listener.onResult2(found);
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
