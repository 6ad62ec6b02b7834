package concord.web.grpc.wire;

import concord.web.grpc.frame.Frame;
import concord.web.grpc.frame.Frames;
import concord.web.grpc.repair.Bypass;
import concord.web.grpc.repair.HeaderBlocks;
import concord.web.grpc.repair.Streams;
import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import io.helidon.http.http2.FlowControl;
import io.helidon.http.http2.Http2ErrorCode;
import io.helidon.http.http2.Http2Flag;
import io.helidon.http.http2.Http2FrameHeader;
import io.helidon.http.http2.Http2FrameTypes;
import io.helidon.http.http2.Http2RstStream;
import io.helidon.http.http2.Http2WindowUpdate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The unary calls of a connection whose headers and message arrived together, which is how clients
/// send short ones. They start at once, without a stream of Helidon's, which would cost a quarter
/// of the call (ADR 18). This class does for them what that stream would: flow control and resets.
final class UnaryFastPath implements Bypass {

    /// Further calls go to Helidon, which enforces the limit on streams.
    private static final int MAX_CALLS = 1024;

    private static final int WINDOW_BYTES = 65_535;

    /// The connection that runs the calls.
    interface Host {

        /// Whether this is a unary method of the store.
        boolean isUnary(String path);

        /// Begins a call on the current thread.
        LiveStream begin(int stream, CallHead head, SendWindow window);

        /// Runs a task on a new thread.
        void start(Runnable call);
    }

    private final Host host;
    private final Streams streams;
    private final DataWriter out;
    private final Map<Integer, FastCall> calls = new ConcurrentHashMap<>();
    private volatile int initialWindow = WINDOW_BYTES;
    private volatile long lastNanos = System.nanoTime();
    private volatile FlowControl.@Nullable Outbound borrowed;

    /// Clients repeat their headers. Confined to the connection's thread.
    private List<HeaderBlocks.Field> lastFields = List.of();

    private @Nullable CallHead lastHead;

    /// @param out sends frames to the client
    UnaryFastPath(Host host, Streams streams, DataWriter out) {
        this.host = host;
        this.streams = streams;
        this.out = out;
    }

    /// Takes over the flow control of a call that has ended. Helidon offers no other way to the
    /// connection's window, so the first call of a connection always has a stream.
    void borrow(FlowControl.Outbound ended) {
        if (borrowed == null) {
            borrowed = ended;
        }
    }

    @Override
    public boolean take(
            int stream, List<HeaderBlocks.Field> fields, byte[] bytes, int from, int to) {
        FlowControl.Outbound window = borrowed;
        if (window == null
                || stream % 2 == 0
                || to == from
                || to - from > Frame.DEFAULT_MAX_BYTES
                || calls.size() >= MAX_CALLS) {
            return false;
        }
        if (!fields.equals(lastFields)) {
            lastHead = CallHead.of(fields);
            lastFields = new ArrayList<>(fields);
        }
        CallHead head = lastHead;
        if (head == null || !host.isUnary(head.path())) {
            return false;
        }
        lastNanos = System.nanoTime();
        streams.received(stream);
        out.writeNow(BufferData.create(new Frames(0, 16).room(to - from).toByteArray()));
        FastCall call = new FastCall(stream, head, Arrays.copyOfRange(bytes, from, to), window);
        calls.put(stream, call);
        host.start(call);
        return true;
    }

    @Override
    public boolean mustSee(byte[] bytes, int at) {
        // Helidon rejects an update of the wrong size.
        return Frame.type(bytes, at) == Frame.WINDOW_UPDATE
                && Frame.length(bytes, at) == Integer.BYTES;
    }

    @Override
    public void initialWindow(int bytes) {
        initialWindow = bytes;
    }

    @Override
    public boolean sees(byte[] bytes, int at) {
        FastCall call = calls.get(Frame.stream(bytes, at));
        if (call == null) {
            return false;
        }
        if (Frame.type(bytes, at) == Frame.RST_STREAM) {
            call.reset();
        } else if (mustSee(bytes, at)) {
            call.grant(Frame.integer(bytes, at + Frame.HEADER_BYTES) & Integer.MAX_VALUE);
        }
        return true;
    }

    /// The time since the last of these calls began.
    Duration idleTime() {
        return Duration.ofNanos(System.nanoTime() - lastNanos);
    }

    private final class FastCall implements Runnable, SendWindow {

        private final int id;
        private final CallHead head;
        private final byte[] data;
        private final FlowControl.Outbound connection;
        private final SendWindow shared;

        /// What the client has granted beyond the initial window, less what was sent.
        private final AtomicLong balance = new AtomicLong();

        private volatile @Nullable LiveStream stream;
        private volatile boolean isReset;

        FastCall(int id, CallHead head, byte[] data, FlowControl.Outbound connection) {
            this.id = id;
            this.head = head;
            this.data = data;
            this.connection = connection;
            this.shared = SendWindow.of(connection);
        }

        @Override
        public void run() {
            try {
                LiveStream begun = host.begin(id, head, this);
                stream = begun;
                if (isReset) {
                    reset();
                }
                begun.init();
                begun.data(
                        Http2FrameHeader.create(
                                data.length,
                                Http2FrameTypes.DATA,
                                Http2Flag.DataFlags.create(Http2Flag.END_OF_STREAM),
                                id),
                        BufferData.create(data));
                begun.streamState(); // lets the connection forget it
            } catch (Throwable e) {
                // An observer has thrown, perhaps. The client must not wait for ever.
                out.writeNow(
                        BufferData.create(
                                new Frames(id, 16).reset(Http2ErrorCode.INTERNAL).toByteArray()));
                throw e;
            } finally {
                calls.remove(id);
            }
        }

        void reset() {
            isReset = true;
            LiveStream begun = stream;
            if (begun != null) {
                begun.rstStream(new Http2RstStream(Http2ErrorCode.CANCEL));
            }
        }

        void grant(int bytes) {
            balance.addAndGet(bytes);
            LiveStream begun = stream;
            if (begun != null) {
                begun.windowUpdate(new Http2WindowUpdate(bytes));
            }
        }

        @Override
        public int room() {
            if (connection.getRemainingWindowSize() < Frame.DEFAULT_MAX_BYTES) {
                // The ended call's own window must not be the limit.
                connection.incrementStreamWindowSize(Integer.MAX_VALUE);
            }
            return Math.clamp(initialWindow + balance.get(), 0, shared.room());
        }

        @Override
        public void use(int bytes) {
            balance.addAndGet(-bytes);
            shared.use(bytes);
        }
    }
}
