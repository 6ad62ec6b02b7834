package concord.web.http.memory;

import concord.core.ConcordException;
import concord.web.http.connection.Transfer;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The memory of a large response, or of the part of it that is being sent. A small one needs none.
/// The thread that sends the response owns the share.
public final class ResponseShare extends Share {

    /// How long a response waits for room if its request has no deadline.
    public static final Duration DEFAULT_WAIT = Duration.ofMinutes(1);

    /// Watches batch their events up to about half of this.
    private static final int SMALL_EVENTS_BYTES = 2 * MemoryBudget.SMALL_BYTES;

    private static final int SLICE_BYTES = 32 << 10;

    /// How long to wait for room.
    ///
    /// @param time the longest wait
    /// @param check throws if the request has been aborted
    public record WaitLimit(Duration time, Runnable check) {}

    private final MemoryPool pool;
    private volatile long bytes;

    ResponseShare(MemoryPool pool, Duration stall) {
        super(stall);
        this.pool = pool;
    }

    /// Makes a read and reserves memory for its result. If there is no room, the result is dropped
    /// and read again when there is, so that any number of reads can wait.
    ///
    /// @throws ConcordException.Overloaded if no room came in time
    public <T> T read(Supplier<T> read, ToLongFunction<T> size, Supplier<WaitLimit> waitLimit) {
        while (true) {
            Attempt<T> attempt = attempt(read, size);
            if (attempt.result() != null) {
                return attempt.result();
            }
            hold(attempt.needed(), waitLimit);
        }
    }

    private record Attempt<T>(@Nullable T result, long needed) {}

    private <T> Attempt<T> attempt(Supplier<T> read, ToLongFunction<T> size) {
        T result = read.get();
        long needed = size.applyAsLong(result);
        return new Attempt<>(tryHold(needed) ? result : null, needed);
    }

    /// Waits until the share has at least this size.
    ///
    /// @throws ConcordException.Overloaded if no room came in time
    public void hold(long needed, Supplier<WaitLimit> waitLimit) {
        if (!tryHold(needed)) {
            WaitLimit limit = waitLimit.get();
            long start = System.nanoTime();
            await(
                    needed,
                    () -> {
                        limit.check().run();
                        if (System.nanoTime() - start > limit.time().toNanos()) {
                            throw new ConcordException.Overloaded(
                                    "a response of "
                                            + needed
                                            + " bytes found no room within "
                                            + limit.time().toMillis()
                                            + " ms, because others are being sent (limits.requests-max-bytes); try again later, or read less at a time");
                        }
                    });
        }
    }

    /// Like [#hold], for the result of a write, which a caller must not take for a refusal.
    ///
    /// @throws ConcordException.Timeout if no room came in time
    public void holdWritten(long needed, Supplier<WaitLimit> waitLimit) {
        try {
            hold(needed, waitLimit);
        } catch (ConcordException.Overloaded e) {
            throw ConcordException.Timeout.ofWrite(waitLimit.get().time());
        }
    }

    /// Reserves memory for events until the result is closed, and watches their transfer. Waits for
    /// as long as it takes.
    ///
    /// @param check throws if the watch has been aborted
    /// @param abort see [#transfer]
    public Transfer events(long needed, Runnable check, Runnable abort) {
        if (needed <= SMALL_EVENTS_BYTES) {
            return Transfer.UNWATCHED;
        }
        if (!tryHold(needed)) {
            await(needed, check);
        }
        Transfer transfer = transfer(abort);
        return () -> {
            close();
            transfer.close();
        };
    }

    private boolean tryHold(long needed) {
        if (needed <= Math.max(bytes, MemoryBudget.SMALL_BYTES)) {
            return true;
        }
        restartClock();
        if (!pool.tryHold(this, needed)) {
            return false;
        }
        bytes = needed;
        return true;
    }

    /// Holds nothing meanwhile, so that two shares cannot wait for each other.
    private void await(long needed, Runnable check) {
        close();
        try {
            pool.await(
                    this,
                    needed,
                    () -> {
                        restartClock(); // it is not the client that is slow
                        check.run();
                    });
            bytes = needed;
        } catch (InterruptedException e) {
            throw new ConcordException.Unavailable("the connection was closed", e);
        }
    }

    /// Whether the share holds no memory.
    public boolean isEmpty() {
        return bytes == 0;
    }

    /// Returns a stream that notes the client's progress.
    public OutputStream counted(OutputStream target) {
        return new FilterOutputStream(target) {
            @Override
            public void write(byte[] data, int offset, int length) throws IOException {
                for (int at = 0; at < length; at += SLICE_BYTES) {
                    int slice = Math.min(SLICE_BYTES, length - at);
                    out.write(data, offset + at, slice);
                    moved(slice);
                }
            }

            @Override
            public void close() throws IOException {
                out.close();
            }
        };
    }

    @Override
    public void close() {
        if (bytes > 0) {
            bytes = 0;
            pool.release(this);
        }
    }
}
