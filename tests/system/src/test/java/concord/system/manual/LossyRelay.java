package concord.system.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// Passes TCP on to a member, and can make it look as if that had died just after a write, or had
/// fallen silent.
final class LossyRelay implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final LongSupplier revision;

    /// The revision whose answer is to be lost.
    private long fatal = Long.MAX_VALUE;

    private volatile boolean isSilent;

    LossyRelay(URI member, LongSupplier revision) throws IOException {
        this.revision = revision;
        Thread.startVirtualThread(() -> accept(member));
    }

    String authority() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    /// Cuts all connections once the member has applied the next write, and before it answers.
    synchronized void loseTheNextAnswer() {
        fatal = revision.getAsLong() + 1;
    }

    /// Drops all bytes from here on, but keeps and accepts connections, as a paused process does.
    void fallSilent() {
        isSilent = true;
    }

    private synchronized void cutIfDue() {
        if (revision.getAsLong() >= fatal) {
            fatal = Long.MAX_VALUE;
            Set.copyOf(open).forEach(this::end);
        }
    }

    private void accept(URI member) {
        try {
            while (true) {
                Socket here = listener.accept();
                open.add(here);
                Socket there = new Socket(member.getHost(), member.getPort());
                open.add(there);
                Thread.startVirtualThread(() -> pump(here, there, () -> {}));
                Thread.startVirtualThread(() -> pump(there, here, this::cutIfDue));
            }
        } catch (IOException e) {
            // the test is over
        }
    }

    private void pump(Socket from, Socket to, Runnable beforePassing) {
        byte[] bytes = new byte[64 << 10];
        try {
            to.setTcpNoDelay(true);
            for (int read; (read = from.getInputStream().read(bytes)) >= 0; ) {
                beforePassing.run();
                to.getOutputStream().write(bytes, 0, isSilent ? 0 : read);
            }
        } catch (IOException e) {
            // cut
        } finally {
            end(from);
            end(to);
        }
    }

    private void end(Socket socket) {
        open.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        open.forEach(this::end);
    }
}
