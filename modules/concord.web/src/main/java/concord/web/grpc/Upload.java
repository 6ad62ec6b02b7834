package concord.web.grpc;

import com.google.protobuf.ByteString;
import concord.core.ConcordException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Turns uploaded chunks into an input stream that a separate thread consumes. Only a few chunks
/// are buffered; beyond that the sender blocks.
///
/// @param <R> the result of processing the file
final class Upload<R> implements AutoCloseable {

    private static final int PIECES = 4;
    private static final long LOOK_MILLIS = 100;

    private final BlockingQueue<ByteString> pieces = new ArrayBlockingQueue<>(PIECES);
    private final CompletableFuture<R> result = new CompletableFuture<>();
    private final Thread reader;
    private volatile boolean broken;

    /// @param work reads the file
    Upload(Function<InputStream, R> work) {
        reader =
                Thread.ofVirtual()
                        .name("concord-upload")
                        .start(() -> {
                            try {
                                result.complete(work.apply(new Pieces()));
                            } catch (Throwable e) {
                                result.completeExceptionally(e);
                            }
                        });
    }

    /// Passes a chunk to the reader.
    ///
    /// @throws ConcordException if the reader has failed
    void add(ByteString piece) {
        if (!piece.isEmpty()) {
            put(piece);
        }
    }

    /// Marks the end of the file and waits for the result.
    ///
    /// @throws ConcordException if the reader has failed
    R end() {
        put(ByteString.EMPTY);
        return result();
    }

    private void put(ByteString piece) {
        try {
            while (!pieces.offer(piece, LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
                if (result.isDone()) {
                    result();
                    return; // the reader has finished
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConcordException.Unavailable("interrupted while receiving a backup", e);
        }
    }

    private R result() {
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof ConcordException failure) {
                throw failure;
            }
            throw new ConcordException.Internal("a backup could not be read", e.getCause());
        }
    }

    /// Aborts the upload if it is incomplete.
    @Override
    public void close() {
        broken = true;
        reader.interrupt();
    }

    /// Reads chunks until an empty one marks the end.
    private final class Pieces extends InputStream {
        private InputStream piece = InputStream.nullInputStream();
        private boolean ended;

        @Override
        public int read() throws IOException {
            return fill() ? piece.read() : -1;
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            return length == 0 || fill() ? piece.read(target, offset, length) : -1;
        }

        private boolean fill() throws IOException {
            if (!ended && piece.available() == 0) {
                ByteString next = next();
                ended = next.isEmpty();
                piece = next.newInput();
            }
            return !ended;
        }

        private ByteString next() throws IOException {
            try {
                if (!broken) {
                    return pieces.take();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new InterruptedIOException("the client disconnected");
        }
    }
}
