package concord.raft;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/// Forwards one loopback port to another, as the port mapping of a container does.
final class PortForward implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(PortForward.class.getName());
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket server;

    PortForward(int from, int to) throws IOException {
        server = new ServerSocket(from, 0, LOOPBACK);
        Thread.startVirtualThread(() -> accept(to));
    }

    private void accept(int to) {
        try {
            while (true) {
                Socket caller = server.accept();
                Socket target = new Socket(LOOPBACK, to);
                Thread.startVirtualThread(() -> copy(caller, target));
                Thread.startVirtualThread(() -> copy(target, caller));
            }
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "the forwarding has ended", e);
        }
    }

    private static void copy(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a forwarded connection has ended", e);
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
