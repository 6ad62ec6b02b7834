package concord.simulation.net;

import concord.simulation.kernel.Scheduler;
import concord.simulation.kernel.SimulatedProcess;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.apache.ratis.thirdparty.io.netty.channel.AbstractServerChannel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelConfig;
import org.apache.ratis.thirdparty.io.netty.channel.DefaultChannelConfig;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/// A listening port of the [Network].
public final class TcpListener extends AbstractServerChannel {

    final SimulatedProcess process = Scheduler.get().process();
    private final ChannelConfig config = new DefaultChannelConfig(this);
    private @Nullable InetSocketAddress address;
    private boolean isOpen = true;

    @Override
    protected void doBind(SocketAddress to) throws IOException {
        if (Network.of(process).listeners.putIfAbsent(((InetSocketAddress) to).getPort(), this)
                != null) {
            throw new BindException("Address already in use");
        }
        address = (InetSocketAddress) to;
    }

    @Override
    protected void doClose() {
        isOpen = false;
        Network.of(process).listeners.values().remove(this);
    }

    void accept(TcpSocket socket) {
        Network.post(
                this,
                process,
                () -> {
                    if (isOpen) {
                        pipeline().fireChannelRead(socket).fireChannelReadComplete();
                    } else {
                        socket.shut(false);
                    }
                });
    }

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
        return isOpen && address != null;
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected @Nullable SocketAddress localAddress0() {
        return address;
    }

    @Override
    protected void doBeginRead() {}
}
