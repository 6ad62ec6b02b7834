package concord.raft.wire;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// A TCP connection, with or without TLS. Any thread may send; all else happens on the
/// [NetworkLoop], and what may block on its helpers.
public final class Pipe implements NetworkLoop.Selectable {

    /// The longest time that unsent bytes or half a message may stand still.
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(30);

    /// The time that one of several addresses gets at first (RFC 8305, §5).
    private static final int FIRST_TURN_MILLIS = 250;

    /// Gets what arrives.
    public interface Reader {

        /// Consumes all bytes. An exception closes the connection.
        void read(ByteBuffer bytes) throws IOException;

        /// Whether it has only a part of a message.
        default boolean isMidway() {
            return false;
        }

        /// Called once, at the end.
        void closed(String why);
    }

    private final NetworkLoop loop;
    private final @Nullable Supplier<SSLEngine> engines;
    private final Outbox outbox;
    private volatile @Nullable SocketChannel socket;
    private volatile boolean isClosed;
    private volatile boolean hasConnected;

    // Confined to the loop.
    private Reader reader;
    private @Nullable SelectionKey key;
    private @Nullable TlsLayer tls;
    private boolean allowsPlaintext;
    private boolean isOutgoing;
    private boolean isOpen;
    private boolean isPaused;
    private boolean isWatched;
    private boolean isHungUp;
    private long readNanos;

    /// @param engines null for plaintext; may block
    /// @param maxUnsentBytes beyond this backlog the connection closes
    Pipe(
            NetworkLoop loop,
            @Nullable Supplier<SSLEngine> engines,
            long maxUnsentBytes,
            Reader reader) {
        this.loop = loop;
        this.engines = engines;
        this.outbox = new Outbox(maxUnsentBytes, loop::nanoTime);
        this.readNanos = loop.nanoTime();
        this.reader = reader;
    }

    /// Connects to the first address of a host that accepts.
    void connect(String host, int port) {
        offLoop(() -> {
            SocketChannel connected = connectAny(host, port);
            hasConnected = true;
            TlsLayer layer = engines == null ? null : new TlsLayer(engines.get(), connected);
            return () -> {
                isOutgoing = true;
                register(connected);
                begin(layer);
            };
        });
    }

    /// Silent addresses take turns that double in length, since they may only be slow.
    private SocketChannel connectAny(String host, int port) throws IOException {
        IOException failure = new UnknownHostException(host);
        List<InetAddress> left = new ArrayList<>(List.of(InetAddress.getAllByName(host)));
        for (int millis = FIRST_TURN_MILLIS; !left.isEmpty(); millis *= 2) {
            for (InetAddress address : List.copyOf(left)) {
                SocketChannel attempt = SocketChannel.open();
                socket = attempt; // so that a close ends the wait
                try {
                    if (isClosed) {
                        throw new ClosedChannelException();
                    } else if (left.size() == 1) {
                        attempt.connect(new InetSocketAddress(address, port));
                    } else {
                        attempt.socket().connect(new InetSocketAddress(address, port), millis);
                    }
                    return attempt;
                } catch (SocketTimeoutException e) {
                    // It keeps its place.
                } catch (IOException e) {
                    failure = e;
                    left.remove(address);
                }
                attempt.close();
            }
        }
        throw failure;
    }

    /// Takes over an accepted socket. TLS begins only once the other side has shown that it speaks
    /// it.
    ///
    /// @param allowsPlaintext whether the other side may do without
    void accept(SocketChannel accepted, boolean allowsPlaintext) {
        this.allowsPlaintext = allowsPlaintext;
        socket = accepted;
        attempt(() -> {
            register(accepted);
            if (engines == null) {
                begin(null);
            }
        });
    }

    private void register(SocketChannel channel) throws IOException {
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
        key = loop.register(channel, SelectionKey.OP_READ, this);
    }

    private void begin(@Nullable TlsLayer layer) throws IOException {
        tls = layer;
        if (layer == null) {
            open();
        } else {
            shakeHands(layer);
        }
    }

    @Override
    public void selected(SelectionKey ready) {
        try {
            if (isOpen) {
                if (ready.isWritable()) {
                    outbox.flush();
                }
                if (ready.isReadable() && !isPaused) {
                    read();
                }
                watch();
            } else if (tls != null) {
                shakeHands(tls);
            } else {
                awaitTls(Objects.requireNonNull(socket));
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    private void awaitTls(SocketChannel accepted) throws IOException {
        ByteBuffer first = loop.buffer().limit(1);
        int count = accepted.read(first);
        boolean isPlaintext = count > 0 && first.get(0) != TlsLayer.HANDSHAKE_RECORD;
        if (isPlaintext && allowsPlaintext) {
            deliver(first);
            begin(null);
        } else if (isPlaintext || count < 0) {
            end("the other side does not use TLS");
        } else if (count > 0) {
            waitFor(0);
            offLoop(() -> {
                TlsLayer layer = new TlsLayer(Objects.requireNonNull(engines).get(), accepted);
                return () -> begin(layer);
            });
        }
    }

    private void shakeHands(TlsLayer layer) throws IOException {
        readNanos = loop.nanoTime();
        TlsLayer.Need need;
        try {
            need = layer.shakeHands(loop.buffer());
        } catch (IOException e) {
            layer.alert();
            throw e;
        }
        switch (need) {
            case READ -> waitFor(SelectionKey.OP_READ);
            case WRITE -> waitFor(SelectionKey.OP_WRITE);
            case TASKS -> {
                waitFor(0);
                offLoop(() -> {
                    layer.runTasks();
                    return () -> shakeHands(layer);
                });
            }
            case NOTHING -> open();
        }
    }

    private void open() throws IOException {
        isOpen = true;
        if (isOutgoing) {
            // Otherwise the system would go on sending after a close or the death of this process,
            // and deliver a write when a partition ends, long after its caller has gone.
            Objects.requireNonNull(socket).setOption(StandardSocketOptions.SO_LINGER, 0);
        }
        outbox.open(Objects.requireNonNull(socket), tls);
        if (tls != null) {
            read(); // what has arrived with the handshake
        }
        watch();
    }

    private void read() throws IOException {
        ByteBuffer bytes = loop.buffer();
        try {
            if (tls != null) {
                tls.read(bytes);
            } else if (Objects.requireNonNull(socket).read(bytes) < 0) {
                throw new EOFException();
            }
        } catch (EOFException end) {
            deliver(bytes); // the last records of TLS
            throw end;
        }
        deliver(bytes);
    }

    private void deliver(ByteBuffer bytes) throws IOException {
        if (bytes.flip().hasRemaining()) {
            readNanos = loop.nanoTime();
            reader.read(bytes);
        }
    }

    /// Sends bytes after all earlier ones, or loses them with the connection. It does not block,
    /// and keeps the buffers.
    public void send(ByteBuffer... parts) {
        try {
            if (outbox.add(parts)) {
                loop.execute(this::watch);
            }
        } catch (Throwable e) {
            close(reason(e));
        }
    }

    /// Gives all further bytes to another reader.
    void readWith(Reader next) {
        reader = next;
    }

    /// Stops or resumes reading.
    public void pause(boolean pauses) {
        if (pauses != isPaused) {
            isPaused = pauses;
            readNanos = loop.nanoTime();
            watch();
        }
    }

    /// Waits for the socket, and not for ever if something is unfinished.
    private void watch() {
        if (isClosed) {
            return;
        }
        boolean isBacklogged = outbox.isBacklogged();
        waitFor((isPaused ? 0 : SelectionKey.OP_READ) | (isBacklogged ? SelectionKey.OP_WRITE : 0));
        if (!isWatched && (isBacklogged || reader.isMidway())) {
            isWatched = true;
            loop.schedule(this::endIfStuck, STUCK_NANOS / 4);
        }
    }

    private void endIfStuck() {
        isWatched = false;
        long since = loop.nanoTime() - STUCK_NANOS;
        // A large socket buffer takes nothing for long, while the receipts show that it drains.
        if (readNanos - since < 0
                && (outbox.isStuckSince(since) || (reader.isMidway() && !isPaused))) {
            end("the connection has stood still for 30 s");
        }
        watch();
    }

    private void waitFor(int operations) {
        Objects.requireNonNull(key).interestOps(operations);
    }

    /// Whether the other side has accepted this outgoing connection. Any thread may ask.
    public boolean hasConnected() {
        return hasConnected;
    }

    /// Whether the other side has closed or reset the connection, without a reason in TLS.
    boolean isHungUp() {
        return isHungUp;
    }

    /// When bytes were last read.
    long readNanos() {
        return readNanos;
    }

    boolean isClosed() {
        return isClosed;
    }

    /// Closes the connection soon, from any thread. Unsent bytes are lost.
    public void close(String why) {
        outbox.close();
        loop.execute(() -> end(why));
    }

    @Override
    public void end(String why) {
        if (!isClosed) {
            isClosed = true;
            outbox.close();
            try {
                SocketChannel open = socket;
                if (open != null) {
                    open.close();
                }
            } catch (IOException e) {
                // Nothing more is sent or expected.
            }
            reader.closed(why);
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    private interface BlockingStep {
        /// @return the next step, for the loop
        Step run() throws IOException;
    }

    private void offLoop(BlockingStep step) {
        loop.helpers()
                .execute(() -> {
                    try {
                        Step next = step.run();
                        loop.execute(() -> attempt(next));
                    } catch (Throwable e) {
                        close(reason(e));
                    }
                });
    }

    private void attempt(Step step) {
        try {
            if (!isClosed) {
                step.run();
            }
        } catch (Throwable e) {
            fail(e);
        }
    }

    private void fail(Throwable failure) {
        isHungUp = failure instanceof IOException && !(failure instanceof SSLException);
        end(reason(failure));
    }

    private static String reason(Throwable failure) {
        if (failure instanceof EOFException) {
            return "the other side has closed the connection";
        } else if (failure instanceof UnknownHostException) {
            return "the host is unknown (" + failure.getMessage() + ")";
        }
        Throwable telling = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException || cause instanceof SocketException) {
                telling = cause;
                break;
            }
        }
        return Objects.requireNonNullElse(telling.getMessage(), telling.toString());
    }
}
