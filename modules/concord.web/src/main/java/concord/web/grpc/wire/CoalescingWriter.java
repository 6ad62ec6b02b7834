package concord.web.grpc.wire;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Coalesces the writes of all calls on a connection. A sender thread writes everything that
/// accumulated during its previous write. A lone call is sent immediately; under load, dozens of
/// frames share one socket write, and no call waits for it.
///
/// Writers block while more than [#ROOM_BYTES] are pending, so a slow client costs at most twice
/// that. After a write fails, all later writes fail.
final class CoalescingWriter implements WholeWriter {

    static final int ROOM_BYTES = 128 << 10;

    /// Inspects and may modify outgoing bytes.
    interface Inspector {

        /// Called before the bytes are written.
        ///
        /// @param bytes holds the data between `from` (inclusive) and `to` (exclusive)
        void at(byte[] bytes, int from, int to);
    }

    private static final int FIRST_BYTES = 4 << 10;
    private static final int WORTH_SENDING_BYTES = 4 << 10;
    private static final long CLOSE_MILLIS = 1_000;

    private final DataWriter socket;
    private final Inspector inspector;
    private final BooleanSupplier expectsMore;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition work = lock.newCondition();
    private final Condition room = lock.newCondition();

    private byte[] gathered = new byte[FIRST_BYTES];
    private int length;

    /// The buffer being sent, confined to the sender thread.
    private byte[] sending = new byte[FIRST_BYTES];

    private @Nullable Thread sender;
    private boolean waiting;
    private boolean closing;
    private boolean ended;
    private @Nullable RuntimeException failure;

    /// @param socket receives the writes sequentially
    /// @param inspector inspects every write
    /// @param expectsMore whether calls are open that may write soon
    CoalescingWriter(DataWriter socket, Inspector inspector, BooleanSupplier expectsMore) {
        this.expectsMore = expectsMore;
        this.socket = socket;
        this.inspector = inspector;
    }

    private void send() {
        RuntimeException why = null;
        try {
            for (int bytes = take(); bytes > 0; bytes = take()) {
                socket.writeNow(BufferData.create(sending, 0, bytes));
            }
        } catch (RuntimeException e) {
            why = e;
        } catch (InterruptedException e) {
            why = new UncheckedIOException(new IOException("the connection was aborted", e));
        } finally {
            ended(why);
        }
    }

    /// Waits for pending bytes and moves them all to the sender's buffer.
    ///
    /// @return the number of bytes, or 0 once the writer is closed
    private int take() throws InterruptedException {
        lock.lock();
        try {
            while (length == 0 && !closing) {
                waiting = true;
                work.await();
            }
            if (length < WORTH_SENDING_BYTES && expectsMore.getAsBoolean()) {
                letOthersWrite();
            }
            byte[] taken = gathered;
            gathered = sending.length > ROOM_BYTES ? new byte[FIRST_BYTES] : sending;
            sending = taken;
            int bytes = length;
            length = 0;
            room.signalAll();
            return bytes;
        } finally {
            lock.unlock();
        }
    }

    /// The scheduler runs this thread right after the call that woke it, ahead of the other calls
    /// that the same log entry has woken. Without yielding, each would get a packet of its own.
    @SuppressWarnings("ThreadPriorityCheck") // affects only the size of packets
    private void letOthersWrite() {
        lock.unlock();
        try {
            Thread.yield();
        } finally {
            lock.lock();
        }
    }

    private void ended(@Nullable RuntimeException why) {
        lock.lock();
        try {
            ended = true;
            failure = why;
            room.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void writeNow(BufferData buffer) {
        lock.lock();
        try {
            awaitRoom();
            check();
            int more = buffer.available();
            if (gathered.length - length < more) {
                gathered = Arrays.copyOf(gathered, Math.max(2 * gathered.length, length + more));
            }
            int from = length;
            length += buffer.read(gathered, from, more);
            inspector.at(gathered, from, length);
            if (sender == null) {
                sender = Thread.ofVirtual().name("concord-writes").start(this::send);
            } else if (waiting) {
                waiting = false;
                work.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    /// An interrupt ends the connection, as it would in a write to the socket: the frames of a
    /// stream must not have a gap.
    private void awaitRoom() {
        try {
            while (length >= ROOM_BYTES && !ended) {
                room.await();
            }
        } catch (InterruptedException e) {
            closing = true;
            Objects.requireNonNull(sender).interrupt();
            Thread.currentThread().interrupt();
        }
    }

    private void check() {
        if (failure != null) {
            throw new UncheckedIOException(
                    new IOException("an earlier write to the connection failed", failure));
        }
        if (ended || closing) {
            throw new UncheckedIOException(new IOException("the connection is closed"));
        }
    }

    /// Flushes pending bytes and closes. Gives up if the client reads nothing for a second.
    @Override
    public void close() {
        lock.lock();
        try {
            closing = true;
            if (sender == null) {
                return;
            }
            work.signal();
            long left = TimeUnit.MILLISECONDS.toNanos(CLOSE_MILLIS);
            while (!ended && left > 0) {
                left = room.awaitNanos(left);
            }
            sender.interrupt();
        } catch (InterruptedException e) {
            sender.interrupt();
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }
}
