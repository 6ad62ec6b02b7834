package concord.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// A TCP proxy that can cut, forget, pause and slow down connections.
final class Proxy implements AutoCloseable {

    private final ServerSocket listener;
    private volatile URI target;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    private final Set<Socket> forgotten = ConcurrentHashMap.newKeySet();
    private final AtomicInteger accepted = new AtomicInteger();
    private final AtomicLong asked = new AtomicLong();
    private final AtomicLong answered = new AtomicLong();
    private volatile boolean dropping;
    private volatile boolean refusing;
    private volatile boolean paused;
    private volatile long byteNanos;

    Proxy(String target) throws IOException {
        this.target = URI.create(target);
        this.listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    String address() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    /// Leads new connections to another server.
    void leadTo(String server) {
        target = URI.create(server);
    }

    /// Ends all connections.
    void cut() {
        open.forEach(Proxy::end);
        open.clear();
    }

    /// Drops all further bytes of the open connections in silence. New ones work.
    void forget() {
        forgotten.addAll(open);
    }

    /// Holds all bytes back, as if the server were paused.
    void pause(boolean all) {
        paused = all;
    }

    /// Limits each direction of each connection.
    void throttle(long bytesPerSecond) {
        byteNanos = TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
    }

    /// Returns the number of connections so far.
    int connections() {
        return accepted.get();
    }

    /// Returns the number of bytes that clients have sent.
    long askedBytes() {
        return asked.get();
    }

    /// Returns the number of bytes that the server has sent.
    long answeredBytes() {
        return answered.get();
    }

    /// Drops the server's responses.
    void drop(boolean answers) {
        dropping = answers;
    }

    /// Refuses new connections.
    void refuse(boolean connections) {
        refusing = connections;
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket here = listener.accept();
                accepted.incrementAndGet();
                if (refusing) {
                    here.close();
                    continue;
                }
                URI to = target;
                Socket there = new Socket(to.getHost(), to.getPort());
                here.setTcpNoDelay(true);
                there.setTcpNoDelay(true);
                open.add(here);
                open.add(there);
                Thread.ofVirtual().start(() -> pump(here, there, false));
                Thread.ofVirtual().start(() -> pump(there, here, true));
            } catch (IOException e) {
                // the test is over, or the server is away
            }
        }
    }

    private void pump(Socket from, Socket to, boolean answers) {
        byte[] buffer = new byte[16 << 10];
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                TimeUnit.NANOSECONDS.sleep(read * byteNanos);
                while (paused && !from.isClosed()) {
                    TimeUnit.MILLISECONDS.sleep(10);
                }
                if (!(answers && dropping) && !forgotten.contains(from)) {
                    out.write(buffer, 0, read);
                }
                (answers ? answered : asked).addAndGet(read);
            }
        } catch (IOException | InterruptedException e) {
            // cut
        } finally {
            end(from);
            end(to);
        }
    }

    private static void end(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        cut();
    }
}
