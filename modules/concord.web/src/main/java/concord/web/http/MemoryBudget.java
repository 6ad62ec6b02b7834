package concord.web.http;

import concord.core.ConcordException;
import java.util.concurrent.atomic.AtomicLong;

/// Limits the total memory of requests and large responses across all connections and protocols.
/// Per-request limits alone would multiply with the number of streams.
///
/// The budget counts bytes received, not lengths announced. A request larger than the whole budget
/// is admitted if it is the only one.
public final class MemoryBudget {

    private final long maxBytes;
    private final AtomicLong heldBytes = new AtomicLong();

    /// @param maxBytes the size of the budget
    public MemoryBudget(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// Returns an empty share for one request.
    public Share share() {
        return new Share();
    }

    /// Returns the number of bytes currently reserved.
    public long heldBytes() {
        return heldBytes.get();
    }

    private void take(long bytes, long own) {
        long others = heldBytes.getAndAdd(bytes) - own;
        if (others > 0 && others + own + bytes > maxBytes) {
            heldBytes.addAndGet(-bytes);
            throw new ConcordException.Overloaded(
                    "requests in flight have reached the limit of "
                            + maxBytes
                            + " bytes (limits.requests-max-bytes). Nothing was written: try again"
                            + " later");
        }
    }

    /// The reservation of one request. One thread grows it; any thread may close it.
    public final class Share implements AutoCloseable {

        private long bytes;
        private boolean closed;

        private Share() {}

        /// Reserves more bytes, unless the share is closed.
        ///
        /// @throws ConcordException.Overloaded if the budget is exhausted; the share is then
        ///   unchanged
        public synchronized void take(long more) {
            if (!closed) {
                MemoryBudget.this.take(more, bytes);
                bytes += more;
            }
        }

        /// Reserves more bytes even if that exceeds the budget, unless the share is closed.
        public synchronized void takeAnyway(long more) {
            if (!closed) {
                heldBytes.addAndGet(more);
                bytes += more;
            }
        }

        /// Returns another, empty share of the same budget.
        public Share sibling() {
            return new Share();
        }

        synchronized boolean isEmpty() {
            return bytes == 0;
        }

        /// Releases all bytes. The share remains usable.
        public synchronized void giveBack() {
            heldBytes.addAndGet(-bytes);
            bytes = 0;
        }

        /// Releases all bytes and closes the share.
        @Override
        public synchronized void close() {
            closed = true;
            giveBack();
        }
    }
}
