package concord.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// A TCP proxy that can cut, forget, pause and slow down connections.
final class Proxy implements AutoCloseable {

    /// The type of the HTTP/2 frame with which a request begins.
    private static final byte HEADERS = 1;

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

    /// The sockets that lead to clients.
    private final Set<Socket> clients = ConcurrentHashMap.newKeySet();

    /// The error code of a GOAWAY that answers the next request, or -1.
    private final AtomicInteger declining = new AtomicInteger(-1);

    /// After how many further bytes of responses each of the next cuts comes.
    private final Deque<Long> cuts = new ArrayDeque<>();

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

    /// Cuts a connection within the responses: after the first of these numbers of bytes, again
    /// after the second, and so on.
    synchronized void cutAfter(List<Long> bytes) {
        cuts.addAll(bytes);
    }

    /// Whether all cuts of [#cutAfter] were made.
    synchronized boolean hasMadeAllCuts() {
        return cuts.isEmpty();
    }

    /// Returns how many bytes of a response pass before the next cut.
    private synchronized int passing(int bytes) {
        if (cuts.isEmpty()) {
            return bytes;
        }
        long left = cuts.removeFirst();
        if (left >= bytes) {
            cuts.addFirst(left - bytes);
        }
        return (int) Math.min(left, bytes);
    }

    /// Tells the clients that no request was processed, and ends their idle connections.
    void goAway(int code, String reason) throws IOException {
        forget();
        byte[] text = reason.getBytes(StandardCharsets.US_ASCII);
        ByteBuffer frame = ByteBuffer.allocate(17 + text.length);
        frame.putInt((8 + text.length) << 8 | 7).put((byte) 0).putInt(0); // length, type, no stream
        frame.putInt(0).putInt(code).put(text);
        for (Socket client : clients) {
            client.getOutputStream().write(frame.array());
            client.shutdownOutput();
        }
        clients.clear();
    }

    /// Answers the next request with a GOAWAY, instead of passing it on.
    void declineTheNextRequest(int code) {
        declining.set(code);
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
                clients.add(here);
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
                int code =
                        !answers && declining.get() >= 0 && hasRequest(buffer, read)
                                ? declining.getAndSet(-1)
                                : -1;
                if (code >= 0) {
                    goAway(code, "");
                }
                int passed = answers ? passing(read) : read;
                if (!(answers && dropping) && !forgotten.contains(from)) {
                    out.write(buffer, 0, passed);
                }
                (answers ? answered : asked).addAndGet(passed);
                if (passed < read) {
                    break;
                }
            }
        } catch (IOException | InterruptedException e) {
            // cut
        } finally {
            end(from);
            end(to);
        }
    }

    /// @param frames begin at a frame, as all that a client sends after a pause does
    private static boolean hasRequest(byte[] frames, int length) {
        for (int at = 0; at + Integer.BYTES <= length; ) {
            int head = ByteBuffer.wrap(frames).getInt(at);
            if ((byte) head == HEADERS) {
                return true;
            }
            at += 9 + (head >>> 8);
        }
        return false;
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
