package concord.raft.peer;

import concord.raft.wire.Frame;
import concord.raft.wire.FrameLink;
import concord.raft.wire.NetworkLoop;
import concord.raft.wire.PeerCall;
import concord.raft.wire.Request;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Serves the calls that another member makes on one connection. A message stays on the
/// [NetworkLoop] if nothing can make it wait, and otherwise goes to a helper.
///
/// The thread `concord-net` owns its state. A helper changes only the atomic fields.
final class IncomingCalls implements FrameLink.Receiver {

    static final int MAX_CALLS = 1024;

    /// Reading pauses while so much waits for helpers. It exceeds a chunk of a snapshot.
    private static final long MAX_WAITING_BYTES = 8 << 20;

    /// What a waiting message costs beside its bytes.
    private static final int MESSAGE_OVERHEAD_BYTES = 64;

    private static final long RECEIPT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final FrameLink link;
    private final Links links;
    private final NetworkLoop loop;
    private final PeerService service;
    private final AtomicInteger questions = new AtomicInteger();

    // Confined to the loop.
    private final Map<Integer, Stream> streams = new HashMap<>();
    private long waitingBytes;
    private long receiptNanos;

    /// Whether a frame has ended since the last receipt.
    private boolean hasEndedFrame;

    IncomingCalls(FrameLink link, Links links, PeerService service) {
        this.link = link;
        this.links = links;
        this.loop = links.loop();
        this.service = service;
        this.receiptNanos = loop.nanoTime();
    }

    @Override
    public void received(Frame frame) throws IOException {
        hasEndedFrame = true;
        Stream stream = streams.get(frame.call());
        if (stream == null) {
            if (frame.kind() != Frame.END) {
                open(frame);
            }
        } else if (frame.kind() == Frame.MESSAGE) {
            stream.add(frame.body());
        } else if (frame.kind() == Frame.END) {
            stream.cancel();
        } else {
            throw new IOException("call " + frame.call() + " is open already");
        }
    }

    /// Sends a receipt, since the caller's [Probes] wait behind that frame. It ends no call.
    @Override
    public void receivedPart() {
        long now = loop.nanoTime();
        if (now - receiptNanos >= RECEIPT_NANOS) {
            receiptNanos = now;
            links.partNanos = now;
            if (!hasEndedFrame) {
                links.receipts.incrementAndGet();
            }
            hasEndedFrame = false;
            link.send(Frame.end(Frame.NO_CALL, ""));
        }
    }

    private void open(Frame frame) {
        Optional<PeerCall> kind = PeerCall.of(frame.kind());
        int call = frame.call();
        if (kind.isEmpty()) {
            link.send(Frame.end(call, "this member knows no such call"));
        } else if (questions.get() + streams.size() >= MAX_CALLS) {
            link.send(Frame.end(call, "this member has too many calls in progress"));
        } else if (kind.get().isStream()) {
            try {
                streams.put(call, new Stream(call, kind.get(), Request.read(frame.body())));
            } catch (RuntimeException e) {
                link.send(Frame.end(call, PeerService.reason(e)));
            }
        } else {
            questions.incrementAndGet();
            if (service.isNonBlocking(kind.get())) {
                answer(kind.get(), frame);
            } else {
                loop.helpers().execute(() -> answer(kind.get(), frame));
            }
        }
    }

    private void answer(PeerCall question, Frame frame) {
        int call = frame.call();
        try {
            service.answer(question, Request.read(frame.body()))
                    .whenComplete((answer, failure) -> answered(call, answer, failure));
        } catch (Throwable e) {
            answered(call, null, e);
        }
    }

    private void answered(int call, byte @Nullable [] answer, @Nullable Throwable failure) {
        questions.decrementAndGet();
        link.send(
                failure == null && answer != null
                        ? new Frame(Frame.ANSWER, call, answer)
                        : Frame.end(call, failure == null ? "" : PeerService.reason(failure)));
    }

    @Override
    public void closed(String why) {
        List.copyOf(streams.values()).forEach(Stream::cancel);
    }

    private final class Stream implements PeerService.Caller {

        private final int call;
        private final PeerService.Receiver receiver;
        private final AtomicBoolean isEnded = new AtomicBoolean();

        // Confined to the loop.
        private final Queue<byte[]> waiting = new ArrayDeque<>();
        private boolean isOnHelper;

        Stream(int call, PeerCall kind, Request request) {
            this.call = call;
            this.receiver = service.open(kind, request, this);
        }

        void add(byte[] message) {
            waiting.add(message);
            waitingBytes += message.length + MESSAGE_OVERHEAD_BYTES;
            deliver();
        }

        void cancel() {
            isEnded.set(true);
            deliver();
        }

        private void deliver() {
            while (!waiting.isEmpty() && (!isOnHelper || isEnded.get())) {
                byte[] message = waiting.remove();
                waitingBytes -= message.length + MESSAGE_OVERHEAD_BYTES;
                if (!isEnded.get() && !isHandledHere(message)) {
                    isOnHelper = true;
                    loop.helpers().execute(() -> handleOnHelper(message));
                }
            }
            if (isEnded.get() && !isOnHelper && streams.remove(call, this)) {
                loop.helpers().execute(receiver::ended);
            }
            link.pause(waitingBytes > MAX_WAITING_BYTES);
        }

        private boolean isHandledHere(byte[] message) {
            try {
                return receiver.tryReceiveInline(message);
            } catch (IOException | RuntimeException e) {
                refuse(PeerService.reason(e));
                return true;
            }
        }

        private void handleOnHelper(byte[] message) {
            try {
                receiver.receive(message);
            } catch (Throwable e) {
                refuse(PeerService.reason(e));
            } finally {
                loop.execute(() -> {
                    isOnHelper = false;
                    deliver();
                });
            }
        }

        @Override
        public void reply(byte[] message) {
            if (!isEnded.get()) {
                link.send(new Frame(Frame.MESSAGE, call, message));
            }
        }

        @Override
        public void refuse(String why) {
            if (!isEnded.getAndSet(true)) {
                link.send(Frame.end(call, why));
                loop.execute(this::deliver);
            }
        }
    }
}
