package concord.raft.wire;

import concord.core.file.OpenFiles;
import concord.core.log.QueuedLogger;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/// The Raft port. It holds a bounded number of connections, and makes room for a new one by closing
/// the least promising.
public final class Listener implements NetworkLoop.Selectable {

    /// The connections that have yet to greet. They never displace one that has.
    static final int MAX_UNGREETED = OpenFiles.forMember(128);

    private static final int MAX_CONNECTIONS = OpenFiles.forMember(256);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final System.Logger LOG = QueuedLogger.named("concord.raft");

    private final Sockets sockets;
    private final ServerSocketChannel port;
    private final Function<Pipe, Pipe.Reader> frames;

    // Confined to the loop.
    private final List<Pipe> ungreeted = new ArrayList<>();
    private final List<Pipe> greeted = new ArrayList<>();
    private boolean isFailing;

    /// Binds the port and begins to accept.
    ///
    /// @param frames gives the reader for a member
    public static Listener open(
            Sockets sockets, InetSocketAddress address, Function<Pipe, Pipe.Reader> frames)
            throws IOException {
        ServerSocketChannel port = ServerSocketChannel.open();
        try {
            port.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            port.bind(address, MAX_CONNECTIONS);
            var listener = new Listener(sockets, port, frames);
            sockets.loop().execute(listener::register);
            return listener;
        } catch (IOException | RuntimeException e) {
            port.close();
            throw e;
        }
    }

    private Listener(
            Sockets sockets, ServerSocketChannel port, Function<Pipe, Pipe.Reader> frames) {
        this.sockets = sockets;
        this.port = port;
        this.frames = frames;
    }

    private void register() {
        try {
            sockets.loop().register(port, SelectionKey.OP_ACCEPT, this);
        } catch (IOException closed) {
            end("this member is closed");
        }
    }

    @Override
    public void selected(SelectionKey key) {
        try {
            SocketChannel socket = port.accept();
            isFailing = false;
            if (socket != null) {
                makeRoom(ungreeted, MAX_UNGREETED);
                Pipe pipe = Greeting.await(sockets, new Admission());
                ungreeted.add(pipe);
                pipe.accept(socket, sockets.allowsPlaintext().getAsBoolean());
            }
        } catch (Throwable e) {
            retryLater(key, e);
        }
    }

    /// The process may be out of descriptors or heap, and the port must outlive that.
    private void retryLater(SelectionKey key, Throwable failure) {
        key.interestOps(0);
        sockets.loop()
                .schedule(
                        () -> {
                            if (key.isValid()) {
                                key.interestOps(SelectionKey.OP_ACCEPT);
                            }
                        },
                        RETRY_NANOS);
        if (!isFailing) {
            isFailing = true;
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The Raft port cannot accept a connection, and keeps trying: {0}. Check the limit on open files.",
                    failure.getMessage());
        }
    }

    /// Closes the connection that has been silent longest, if there are too many.
    private void makeRoom(List<Pipe> pipes, int most) {
        pipes.removeIf(Pipe::isClosed);
        if (pipes.size() >= most) {
            long now = sockets.loop().nanoTime();
            Collections.min(pipes, Comparator.comparingLong(it -> it.readNanos() - now))
                    .end("there are too many connections");
        }
    }

    /// Closes the port and its connections soon, from any thread.
    public void close() {
        sockets.loop().execute(() -> end("this member is closed"));
    }

    @Override
    public void end(String why) {
        try {
            port.close();
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "cannot close the Raft port", e);
        }
        Stream.concat(ungreeted.stream(), greeted.stream()).toList().forEach(it -> it.end(why));
    }

    private final class Admission implements Greeting.Outcome {

        @Override
        public Pipe.Reader greeted(Pipe pipe) {
            ungreeted.remove(pipe);
            makeRoom(greeted, MAX_CONNECTIONS);
            greeted.add(pipe);
            return frames.apply(pipe);
        }

        @Override
        public void failed(String why) {
            LOG.log(System.Logger.Level.DEBUG, "A connection to the Raft port failed: {0}", why);
        }
    }
}
