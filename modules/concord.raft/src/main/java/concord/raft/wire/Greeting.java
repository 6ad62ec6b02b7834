package concord.raft.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// The first eight bytes of each side, which follow any TLS handshake. They tell a member from
/// anything else, and from a member of 0.3.0.
public final class Greeting implements Pipe.Reader {

    private static final int BYTES = 8;

    /// `CONCORD`, and the newest version that the sender speaks. The lower of the two applies.
    private static final long FRAMES = bytes("CONCORD\1");

    private static final long HTTP2_CLIENT = bytes("PRI * HT");

    /// A frame of settings, without its length.
    private static final long HTTP2_SERVER = 4L << 32;

    private static final long HTTP2_SERVER_MASK = 0xffff_00ff_ffff_ffffL;

    /// For the name lookup, the connection, TLS and the greeting together.
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    /// Gets the outcome, on the loop.
    public interface Outcome {

        /// Returns the reader of all that follows the greeting.
        Pipe.Reader speaksFrames(Pipe pipe);

        /// Returns the reader of all bytes, the first eight included.
        Pipe.Reader speaksGrpc(Pipe pipe);

        /// Called if the connection ends before either.
        void failed(String why);
    }

    private final ByteBuffer first = ByteBuffer.allocate(BYTES);
    private final Outcome outcome;
    private final boolean isCaller;
    private final Pipe pipe;
    private final Runnable stopTimer;

    private Greeting(
            NetworkLoop loop,
            Function<Pipe.Reader, Pipe> pipes,
            boolean isCaller,
            Outcome outcome) {
        this.outcome = outcome;
        this.isCaller = isCaller;
        this.pipe = pipes.apply(this);
        this.stopTimer = loop.schedule(() -> pipe.end("no greeting within 10 s"), LIMIT_NANOS);
    }

    /// Connects to a member.
    public static Pipe call(Sockets sockets, String host, int port, Outcome outcome) {
        Pipe pipe =
                new Greeting(sockets.loop(), it -> sockets.outgoing(host, port, it), true, outcome)
                        .pipe;
        pipe.send(own());
        pipe.connect(host, port);
        return pipe;
    }

    /// Returns the pipe for a socket that is about to be accepted.
    static Pipe await(Sockets sockets, Outcome outcome) {
        return new Greeting(sockets.loop(), sockets::incoming, false, outcome).pipe;
    }

    private static ByteBuffer own() {
        return ByteBuffer.allocate(BYTES).putLong(0, FRAMES);
    }

    private static long bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII)).getLong();
    }

    @Override
    public void read(ByteBuffer bytes) throws IOException {
        while (first.hasRemaining() && bytes.hasRemaining()) {
            first.put(bytes.get());
        }
        if (first.hasRemaining()) {
            return;
        }
        stopTimer.run();
        long said = first.getLong(0);
        Pipe.Reader next;
        if (said >>> Byte.SIZE == FRAMES >>> Byte.SIZE) {
            if (!isCaller) {
                pipe.send(own());
            }
            next = outcome.speaksFrames(pipe);
            pipe.readWith(next);
        } else if (isCaller ? (said & HTTP2_SERVER_MASK) == HTTP2_SERVER : said == HTTP2_CLIENT) {
            next = outcome.speaksGrpc(pipe);
            pipe.readWith(next);
            next.read(first.flip());
        } else {
            throw new IOException("it is not the Raft port of a member, or only one side has TLS");
        }
        next.read(bytes);
    }

    @Override
    public void closed(String why) {
        stopTimer.run();
        outcome.failed(
                why.equals(Pipe.CLOSED) || why.contains("reset")
                        ? why
                                + " before its greeting; check that both members use TLS, or neither (cluster.secret, raft.tls.*)"
                        : why);
    }
}
