package concord.raft.wire;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The unsent bytes of a [Pipe]. The thread that adds some writes them itself, which saves waking
/// another, unless there is a backlog. That is left to the [NetworkLoop].
final class Outbox {

    private final long maxBytes;
    private final LongSupplier clock;
    private final ReentrantLock lock = new ReentrantLock();

    @GuardedBy("lock")
    private final Deque<ByteBuffer> unsent = new ArrayDeque<>();

    @GuardedBy("lock")
    private long bytes;

    @GuardedBy("lock")
    private @Nullable SocketChannel socket;

    @GuardedBy("lock")
    private @Nullable TlsLayer tls;

    @GuardedBy("lock")
    private boolean isClosed;

    private volatile boolean isBacklogged;
    private volatile long wroteNanos;

    Outbox(long maxBytes, LongSupplier clock) {
        this.clock = clock;
        this.maxBytes = maxBytes;
    }

    /// Begins to write.
    void open(SocketChannel connected, @Nullable TlsLayer layer) throws IOException {
        lock.lock();
        try {
            socket = connected;
            tls = layer;
            flush();
        } finally {
            lock.unlock();
        }
    }

    /// Adds a message, and returns whether that has begun a backlog.
    ///
    /// @throws IOException if the connection has failed, or the backlog is too large
    boolean add(ByteBuffer... parts) throws IOException {
        lock.lock();
        try {
            if (isClosed) {
                return false;
            }
            for (ByteBuffer part : parts) {
                unsent.add(part);
                bytes += part.remaining();
            }
            if (bytes > maxBytes) {
                throw new IOException("the other side has not taken " + bytes + " bytes");
            }
            return !isBacklogged && write();
        } catch (Throwable e) {
            close(); // nothing may follow a gap
            throw e;
        } finally {
            lock.unlock();
        }
    }

    /// Writes one turn of the backlog.
    void flush() throws IOException {
        lock.lock();
        try {
            write();
        } catch (Throwable e) {
            close();
            throw e;
        } finally {
            lock.unlock();
        }
    }

    /// @return whether a backlog is left
    @GuardedBy("lock")
    private boolean write() throws IOException {
        SocketChannel to = socket;
        if (to == null || isClosed) {
            return false;
        }
        long goal = Math.max(0, bytes - NetworkLoop.TURN_BYTES);
        boolean takesMore = tls == null || tls.flush();
        while (takesMore && bytes > goal) {
            ByteBuffer next = unsent.getFirst();
            int before = next.remaining();
            takesMore = tls == null ? writePlain(to, next) : tls.write(next);
            bytes -= before - next.remaining();
            if (!next.hasRemaining()) {
                unsent.removeFirst();
            }
        }
        isBacklogged = !takesMore || bytes > 0;
        if (isBacklogged) {
            wroteNanos = clock.getAsLong(); // the backlog is new, or the socket had room again
        }
        return isBacklogged;
    }

    /// The JDK copies all that it is given into a buffer, which the thread keeps.
    private static boolean writePlain(SocketChannel to, ByteBuffer from) throws IOException {
        int end = from.limit();
        int part = Math.min(from.remaining(), NetworkLoop.TURN_BYTES);
        int written = to.write(from.limit(from.position() + part));
        from.limit(end);
        return written == part;
    }

    boolean isBacklogged() {
        return isBacklogged;
    }

    boolean isStuckSince(long nanoTime) {
        return isBacklogged && wroteNanos - nanoTime < 0;
    }

    /// Drops the unsent bytes, and all later ones.
    void close() {
        lock.lock();
        try {
            isClosed = true;
            isBacklogged = false;
            unsent.clear();
        } finally {
            lock.unlock();
        }
    }
}
