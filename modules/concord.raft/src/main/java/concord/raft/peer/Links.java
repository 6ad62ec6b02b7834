package concord.raft.peer;

import concord.core.spi.TraceContext;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/// This member's connections to the others: two to each, so that heartbeats, votes and reads do not
/// queue behind a large entry or a snapshot.
public final class Links implements AutoCloseable {

    private record Link(Connection control, Connection bulk, MultiplexedClient calls) {

        void close() {
            control.close();
            bulk.close();
        }
    }

    /// A stream of entries to the leader.
    public interface EntryStream {

        /// Sends an entry, which may be lost. Does not block.
        ///
        /// @param traces the traces to which the leader adds its spans
        void send(byte[] entry, List<TraceContext> traces);

        /// Ends the stream.
        void close();
    }

    private final String node;
    private final Supplier<String> cluster;
    private final @Nullable SslContext tls;
    private final int messageMaxBytes;
    private final NetworkLoop loop = new NetworkLoop();
    private final Map<Endpoint, Link> links = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /// @param node this member's name
    /// @param cluster the id of its cluster, empty while it has none
    /// @param tls the TLS context, or null for plaintext
    public Links(
            String node, Supplier<String> cluster, @Nullable SslContext tls, int messageMaxBytes) {
        this.node = node;
        this.cluster = cluster;
        this.tls = tls;
        this.messageMaxBytes = messageMaxBytes;
    }

    /// The thread of these connections.
    public NetworkLoop loop() {
        return loop;
    }

    /// The connection for short messages.
    public Connection control(Endpoint to) {
        return link(to).control;
    }

    /// The connection for entries and snapshots.
    public Connection bulk(Endpoint to) {
        return link(to).bulk;
    }

    /// Waits long for a reply on the [#bulk] connection, and sends a request each second meanwhile.
    /// A machine that has lost power resets its old connections only when data arrives. A
    /// connection that leaves such a request unanswered for a quarter of the limit is replaced.
    ///
    /// @return null at the limit
    public <T> @Nullable T awaitBulk(Endpoint from, BlockingQueue<T> replies, Duration limit)
            throws InterruptedException {
        for (long seconds = limit.toSeconds(); seconds > 0; seconds--) {
            T reply = replies.poll(1, TimeUnit.SECONDS);
            if (reply != null) {
                return reply;
            }
            var unused =
                    bulk(from)
                            .call(
                                    PeerCall.TERM.method(),
                                    new Metadata(),
                                    request(new byte[0]),
                                    limit.dividedBy(4));
        }
        return null;
    }

    /// Sends a request to another member, in a call of its own.
    ///
    /// @return its reply, or a failure with the remote or transport error
    public CompletableFuture<byte[]> ask(
            Endpoint to, PeerCall call, byte[] content, Duration limit) {
        return closed
                ? refused()
                : control(to).call(call.method(), new Metadata(), request(content), limit);
    }

    /// Like [#ask], but on the stream of [MultiplexedClient], which costs far less. The reply is
    /// handled on the [NetworkLoop].
    public CompletableFuture<byte[]> askQuickly(
            Endpoint to, PeerCall call, byte[] content, Duration limit) {
        return closed ? refused() : link(to).calls.ask(call, content, limit);
    }

    private static CompletableFuture<byte[]> refused() {
        return CompletableFuture.failedFuture(new IllegalStateException("this member is closed"));
    }

    /// Identifies the stream on which a member answers [#askQuickly]. While it stays the same, so
    /// does that member's process.
    ///
    /// @return 0 without such a stream
    public long session(Endpoint with) {
        return link(with).calls.session();
    }

    /// Asks a member for its term. A different member at that address rejects the request.
    ///
    /// @param isRightRun whether to count the run of the member that the answer names
    public CompletableFuture<Long> term(Peer of, Predicate<String> isRightRun, Duration limit) {
        byte[] name = of.id().getBytes(StandardCharsets.UTF_8);
        return askQuickly(of.address(), PeerCall.TERM, name, limit)
                .thenApply(answer -> {
                    if (!isRightRun.test(
                            new String(
                                    answer,
                                    Long.BYTES,
                                    answer.length - Long.BYTES,
                                    StandardCharsets.US_ASCII))) {
                        throw new IllegalStateException(
                                of + " is not the process that this member has met");
                    }
                    return ByteBuffer.wrap(answer).getLong();
                });
    }

    /// Opens a stream of entries to the leader.
    ///
    /// @param broken called once if it fails
    public EntryStream propose(Endpoint to, Consumer<Throwable> broken) {
        Connection connection = bulk(to);
        AtomicReference<@Nullable RefusedEntry> refused = new AtomicReference<>();
        Connection.Stream<byte[]> entries =
                connection.open(
                        PeerCall.PROPOSE.method(),
                        new Metadata(),
                        reply -> refused.set(RefusedEntry.read(node, reply)),
                        status -> {
                            RefusedEntry entry = refused.get();
                            broken.accept(entry == null ? connection.failure(status) : entry);
                        });
        return new EntryStream() {
            @Override
            public void send(byte[] entry, List<TraceContext> traces) {
                entries.send(new Request(node, cluster.get(), traces, entry).encoded());
            }

            @Override
            public void close() {
                entries.close();
            }
        };
    }

    private byte[] request(byte[] content) {
        return new Request(node, cluster.get(), content).encoded();
    }

    private Link link(Endpoint to) {
        Link link = links.get(to);
        if (link == null) {
            link = links.computeIfAbsent(to, this::newLink);
            if (closed) {
                link.close();
            }
        }
        return link;
    }

    private Link newLink(Endpoint to) {
        // Opening takes several round trips. To begin a handshake again also costs both sides CPU
        // time, which a starved member lacks.
        Duration opening = Duration.ofSeconds(tls == null ? 2 : 5);
        Connection control = new Connection(to, () -> channel(to), loop, opening);
        return new Link(
                control,
                new Connection(to, () -> channel(to), loop, opening),
                new MultiplexedClient(control, loop, this::request));
    }

    private ManagedChannel channel(Endpoint to) {
        NettyChannelBuilder builder =
                NettyChannelBuilder.forTarget(to.toString())
                        .proxyDetector(ignored -> null)
                        .disableRetry()
                        // A fixed window spares the ping that gRPC sends to size it after replies.
                        .flowControlWindow(NettyChannelBuilder.DEFAULT_FLOW_CONTROL_WINDOW)
                        .maxInboundMessageSize(messageMaxBytes);
        loop.connect(builder);
        if (tls == null) {
            builder.usePlaintext();
        } else {
            builder.sslContext(tls);
        }
        return builder.build();
    }

    /// Closes the connections to all other addresses. They open again when they are used.
    public void retain(Collection<Endpoint> kept) {
        for (Endpoint to : List.copyOf(links.keySet())) {
            if (!kept.contains(to)) {
                Optional.ofNullable(links.remove(to)).ifPresent(Link::close);
            }
        }
    }

    /// Fails all current and later calls. The loop goes on, since a server may still use it.
    public void disconnect() {
        closed = true;
        links.values().forEach(Link::close);
    }

    @Override
    public void close() {
        disconnect();
        loop.close();
        links.values().forEach(link -> link.calls.abandon());
    }
}
