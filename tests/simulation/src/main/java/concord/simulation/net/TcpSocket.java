package concord.simulation.net;

import concord.simulation.kernel.Scheduler;
import concord.simulation.kernel.SimulatedProcess;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import org.apache.ratis.thirdparty.io.netty.buffer.ByteBuf;
import org.apache.ratis.thirdparty.io.netty.buffer.Unpooled;
import org.apache.ratis.thirdparty.io.netty.channel.AbstractChannel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelConfig;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelMetadata;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelOutboundBuffer;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelPromise;
import org.apache.ratis.thirdparty.io.netty.channel.DefaultChannelConfig;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/// One end of a connection of the [Network]. Its packets arrive in order.
public final class TcpSocket extends AbstractChannel {

    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    private static final InetSocketAddress ANYWHERE =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
    private static final long FIRST_RETRY_NANOS = 200_000_000;

    private record Packet(long due, Runnable arrival) {}

    final SimulatedProcess process;
    private final Network network;
    private final ChannelConfig config = new DefaultChannelConfig(this);
    private final Queue<Packet> outgoing = new ArrayDeque<>();
    private final Queue<ByteBuf> incoming = new ArrayDeque<>();
    private Network.Link link = new Network.Link();
    private @Nullable TcpSocket peer;
    private boolean isOpen = true;
    private boolean isConnected;
    private boolean isReading;
    private boolean hasEnded;
    private boolean isSwallowed;

    /// Netty creates the connecting end.
    public TcpSocket() {
        this(null, Scheduler.get().process());
    }

    private TcpSocket(@Nullable TcpListener parent, SimulatedProcess process) {
        super(parent);
        this.process = process;
        this.network = Network.of(process);
        network.sockets.add(this);
    }

    void swallow() {
        if (peer != null) {
            isSwallowed = true;
            peer.isSwallowed = true;
        }
    }

    private void send(Runnable arrival) {
        if (isSwallowed) {
            network.loses(Scheduler.get().now());
            return;
        }
        long latency = network.latency(link);
        outgoing.add(new Packet(Scheduler.get().now() + latency, arrival));
        if (outgoing.size() == 1) {
            carryAfter(latency, FIRST_RETRY_NANOS);
        }
    }

    private void carryAfter(long nanos, long retryNanos) {
        Scheduler scheduler = Scheduler.get();
        var _ =
                scheduler.after(
                        nanos,
                        () -> {
                            if (scheduler.now() < link.cutUntil) {
                                network.loses(scheduler.now() + retryNanos);
                                carryAfter(retryNanos, 2 * retryNanos);
                                return;
                            }
                            while (!outgoing.isEmpty()
                                    && outgoing.element().due <= scheduler.now()) {
                                outgoing.element().arrival.run();
                                outgoing.remove();
                            }
                            if (!outgoing.isEmpty()) {
                                carryAfter(
                                        outgoing.element().due - scheduler.now(),
                                        FIRST_RETRY_NANOS);
                            }
                        });
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new AbstractUnsafe() {
            @Override
            public void connect(SocketAddress to, SocketAddress from, ChannelPromise promise) {
                int port = ((InetSocketAddress) to).getPort();
                link = network.link(process.host(), network.host(port));
                send(() -> reach(port, promise));
            }
        };
    }

    private void reach(int port, ChannelPromise promise) {
        TcpListener listener = network.listeners.get(port);
        if (listener == null || !isOpen) {
            Network.post(
                    this,
                    process,
                    () -> {
                        promise.tryFailure(new ConnectException("Connection refused"));
                        unsafe().close(voidPromise());
                    });
            return;
        }
        TcpSocket other = new TcpSocket(listener, listener.process);
        peer = other;
        other.peer = this;
        other.link = network.link(listener.process.host(), process.host());
        other.isConnected = true;
        listener.accept(other);
        other.send(() ->
                Network.post(
                        this,
                        process,
                        () -> {
                            isConnected = true;
                            if (isOpen && promise.trySuccess()) {
                                pipeline().fireChannelActive();
                            }
                        }));
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer buffer) {
        ByteBuf bytes = Unpooled.buffer();
        while (buffer.current() instanceof ByteBuf part) {
            bytes.writeBytes(part);
            buffer.remove();
        }
        TcpSocket other = Objects.requireNonNull(peer);
        Map<String, Long> news = News.of(process).at(Scheduler.get().now());
        send(() -> {
            if (other.isOpen) {
                News.of(other.process).hear(news);
                other.incoming.add(bytes);
                other.wake();
            } else {
                other.send(this::ended);
            }
        });
    }

    void ended() {
        hasEnded = true;
        wake();
    }

    private void wake() {
        if (isOpen && isReading) {
            Network.post(this, process, this::deliver);
        }
    }

    private void deliver() {
        if (isOpen && !incoming.isEmpty()) {
            while (isOpen && !incoming.isEmpty()) {
                pipeline().fireChannelRead(incoming.remove());
            }
            pipeline().fireChannelReadComplete();
        }
        if (isOpen && hasEnded) {
            unsafe().close(voidPromise());
        }
    }

    @Override
    protected void doBeginRead() {
        if (!isReading) {
            isReading = true;
            wake();
        }
    }

    void shut(boolean isSilent) {
        if (isOpen && peer != null && !isSilent) {
            send(peer::ended);
        }
        isOpen = false;
        network.sockets.remove(this);
    }

    @Override
    protected void doClose() {
        shut(false);
    }

    @Override
    protected void doDisconnect() {
        shut(false);
    }

    @Override
    protected void doBind(SocketAddress to) {}

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return isOpen;
    }

    @Override
    public boolean isActive() {
        return isOpen && isConnected;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected SocketAddress localAddress0() {
        return ANYWHERE;
    }

    @Override
    protected SocketAddress remoteAddress0() {
        return ANYWHERE;
    }
}
