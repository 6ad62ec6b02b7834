package concord.web.grpc.wire;

import static java.lang.System.Logger.Level.ERROR;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.MessageLite;
import concord.core.ConcordException;
import concord.core.ErrorCode;
import io.grpc.Status;
import io.helidon.common.buffers.BufferData;
import io.helidon.http.http2.Http2FrameHeader;
import io.helidon.http.http2.Http2FrameTypes;
import io.helidon.http.http2.Http2RstStream;
import io.helidon.http.http2.Http2StreamState;
import io.helidon.http.http2.Http2WindowUpdate;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs a call on an HTTP/2 stream: receives its messages, invokes the method and sends the status.
///
/// Messages are received and handled on the stream's thread. Resets, window updates and connection
/// loss arrive on the connection's thread, and the deadline on a third. A duplex handler has a
/// thread of its own, and is the only sender while it runs. The method of a [HelidonService] is
/// left to a [HelidonCall].
final class GrpcStream implements LiveStream, HelidonCall.Host {

    private static final System.Logger LOG = System.getLogger("concord.web");

    private static final long NOTHING = Long.MAX_VALUE;
    private static final Refusal INTERNAL = Refusal.internal();

    private final Method<?, ?> method;
    private final Call call;
    private final Outgoing outgoing;
    private final Deframer deframer;
    private final Duration messageTimeout;
    private final Consumer<LiveStream> atEnd;
    private final Thread thread = Thread.currentThread();

    /// The request, if the client does not stream.
    private byte @Nullable [] request;

    /// The response, if the server does not stream.
    private @Nullable MessageLite response;

    /// The requests and the handler's thread, if the method is duplex.
    private @Nullable Inbox<?> inbox;

    private @Nullable Thread duplex;

    private @Nullable HelidonCall helidon;

    /// The number of threads that are working for the call.
    @GuardedBy("this")
    private int running;

    @GuardedBy("this")
    private boolean finished;

    private volatile boolean heardAll;
    private volatile boolean gone;

    /// The deadline for the message being received. A streaming client may pause indefinitely
    /// between messages.
    private volatile long messageDeadlineNanos = NOTHING;

    /// @param messageTimeout the time allowed to receive a message
    /// @param atEnd called when the connection can stop tracking the stream
    GrpcStream(
            Method<?, ?> method,
            Call call,
            Outgoing outgoing,
            Deframer deframer,
            Duration messageTimeout,
            Consumer<LiveStream> atEnd) {
        this.method = method;
        this.call = call;
        this.outgoing = outgoing;
        this.deframer = deframer;
        this.messageTimeout = messageTimeout;
        this.atEnd = atEnd;
    }

    /// Leaves the method to Helidon. Called before [#init].
    void leaveTo(HelidonCall helidon) {
        this.helidon = helidon;
    }

    @Override
    public void init() {
        if (!method.clientStreams()) {
            awaitMessage();
        }
        if (method.serverStreams() || helidon != null) {
            call.watchDeadline(this::finishUnlessRunning);
        }
        if (helidon != null && method.clientStreams()) {
            attend(helidon::start);
        }
        if (method.isDuplex() && begins()) {
            startDuplex(method);
        }
    }

    private <Q extends MessageLite> void startDuplex(Method<Q, ?> typed) {
        Inbox<Q> requests = typed.inbox(call);
        inbox = requests;
        duplex =
                Thread.startVirtualThread(() ->
                        work(() -> {
                            try (requests) {
                                typed.serve(call, requests, this::send);
                            }
                            succeed();
                        }));
    }

    /// Helidon releases a stream only on the stream's thread, so that thread outlasts the handler.
    private void awaitHandler() {
        try {
            if (duplex != null) {
                duplex.join();
            } else if (helidon != null) {
                helidon.await();
            }
        } catch (InterruptedException e) {
            lose();
        }
    }

    private void awaitMessage() {
        if (messageDeadlineNanos == NOTHING) {
            messageDeadlineNanos = System.nanoTime() + messageTimeout.toNanos();
            deframer.room().awaitClient(this::refuseStalled);
        }
    }

    private void stopAwaiting() {
        messageDeadlineNanos = NOTHING;
        deframer.room().stopAwaiting();
    }

    private void refuseStalled() {
        call.end(
                Refusal.of(
                        ErrorCode.CLUSTER_UNAVAILABLE,
                        "a message arrives too slowly, and others need the memory (limits.requests-max-bytes); it was not processed"));
        finishUnlessRunning();
    }

    @Override
    public void checkTimeout() {
        long deadline = messageDeadlineNanos;
        if (deadline != NOTHING && System.nanoTime() - deadline > 0) {
            messageDeadlineNanos = NOTHING;
            Thread.startVirtualThread(this::refuseLate); // do not block the polling thread
        }
    }

    private void refuseLate() {
        call.end(
                Refusal.of(
                        ErrorCode.TIMEOUT,
                        "a message was not fully received within "
                                + messageTimeout.toSeconds()
                                + " seconds and was not processed"));
        finishUnlessRunning();
    }

    @Override
    public Http2StreamState streamState() {
        if (gone || (isFinished() && heardAll)) {
            atEnd.accept(this);
            return Http2StreamState.CLOSED;
        }
        if (isFinished()) {
            return Http2StreamState.HALF_CLOSED_LOCAL;
        }
        return heardAll ? Http2StreamState.HALF_CLOSED_REMOTE : Http2StreamState.OPEN;
    }

    @Override
    public void rstStream(Http2RstStream reset) {
        lose();
    }

    /// Aborts the call when no status can be sent to the client.
    private void lose() {
        gone = true;
        atEnd.accept(this);
        call.cancel();
        finishUnlessRunning();
    }

    @Override
    public void connectionLost() {
        lose();
        thread.interrupt();
    }

    @Override
    public void stop() {
        call.serverStops();
        if (method.serverStreams()) {
            call.end(Refusal.stopping());
            // The client may not be reading, and shutdown must not wait for it.
            Thread.startVirtualThread(this::finishUnlessRunning);
        }
    }

    @Override
    public void windowUpdate(Http2WindowUpdate update) {
        call.wake();
    }

    @Override
    public void data(Http2FrameHeader header, BufferData data) {
        boolean last = header.flags(Http2FrameTypes.DATA).endOfStream();
        attend(() -> receive(data, last));
        if (last) {
            heardAll = true;
            awaitHandler();
        }
    }

    @Override
    public void attend(Runnable step) {
        if (begins()) {
            work(step);
        }
    }

    private synchronized boolean begins() {
        running += finished ? 0 : 1;
        return !finished;
    }

    /// Runs a step that [#begins] has admitted.
    private void work(Runnable step) {
        Refusal refusal = INTERNAL;
        try {
            refusal = call.request().during(() -> attempt(step));
        } finally {
            ends(refusal); // even when out of memory, so that it is released
        }
    }

    @Override
    public synchronized boolean isFinished() {
        return finished;
    }

    /// Consumes received data and handles any complete messages.
    private void receive(BufferData data, boolean last) {
        deframer.room().moved(data.available());
        for (byte[] it = deframer.next(data); it != null; it = deframer.next(data)) {
            if (method.clientStreams()) {
                stopAwaiting();
            }
            take(it);
        }
        if (last) {
            stopAwaiting();
            end();
        } else if (deframer.isWithin()) {
            awaitMessage();
        }
    }

    /// @return the failure, or null if the call continues or has succeeded
    private @Nullable Refusal attempt(Runnable step) {
        try {
            step.run();
            return call.end();
        } catch (ConnectionLostException e) {
            gone = true;
            return Call.cancelled();
        } catch (Throwable e) {
            // Report the reason for the abort, not the exception it caused in the handler.
            Refusal end = call.end();
            return end != null ? end : refusal(e);
        }
    }

    private Refusal refusal(Throwable e) {
        return switch (e) {
            case RefusalException refused -> refused.refusal();
            case ConcordException failed -> {
                if (failed.code() == ErrorCode.INTERNAL) {
                    logBug(e);
                }
                yield Refusal.of(failed);
            }
            default -> {
                logBug(e);
                yield INTERNAL;
            }
        };
    }

    private void logBug(Throwable e) {
        LOG.log(
                ERROR,
                "Internal error in "
                        + method.descriptor().getFullMethodName()
                        + ", request "
                        + call.request().id()
                        + ".",
                e);
    }

    private void take(byte[] message) {
        if (inbox != null) {
            deframer.letGo();
            inbox.add(message);
        } else if (method.clientStreams()) {
            run(message);
            deframer.letGo();
        } else if (request != null) {
            throw protocol("the request has more than one message").exception();
        } else {
            request = message;
        }
    }

    private void end() {
        if (deframer.isWithin()) {
            throw protocol("the request ends in the middle of a message").exception();
        }
        if (inbox != null) {
            inbox.finish();
            return;
        }
        if (!method.clientStreams()) {
            byte[] only = request;
            if (only == null) {
                throw protocol("the request has no message").exception();
            }
            run(only);
        }
        if (helidon == null) {
            succeed();
        } else {
            // The call counts its request from here on, and may stay open for ever.
            request = null;
            deframer.letGo();
            helidon.halfClose();
        }
    }

    private void succeed() {
        call.check();
        if (response == null && !method.serverStreams()) {
            throw protocol("the request ends before it is complete").exception();
        }
        if (response == null || !outgoing.response(response, call, messageTimeout)) {
            // The trailers can wait for the client too, and must hold no memory meanwhile.
            response = null;
            call.release();
            outgoing.success();
        }
        finished(Status.Code.OK);
    }

    private static Refusal protocol(String message) {
        return Refusal.of(Status.Code.INVALID_ARGUMENT, message)
                .with(Refusal.CODE, ErrorCode.INVALID_REQUEST.name());
    }

    private void run(byte[] message) {
        call.remaining(); // do not start an expired call
        if (helidon == null) {
            method.run(call, message, this::send);
            return;
        }
        if (!method.clientStreams()) {
            helidon.start(); // only now, so that a request that never comes costs no buffers
        }
        helidon.deliver(message);
    }

    private void send(MessageLite message) {
        if (method.serverStreams()) {
            call.check();
            outgoing.message(message, call, method.stallLimit());
        } else {
            response = message;
        }
    }

    private void ends(@Nullable Refusal refusal) {
        synchronized (this) {
            running--;
        }
        if (refusal != null && (method.isDuplex() || helidon != null)) {
            call.end(refusal);
            finishUnlessRunning();
        } else if (refusal != null) {
            finish(refusal);
        } else if (call.end() != null) {
            finishUnlessRunning(); // a concurrent abort left this to the handler
        }
    }

    @Override
    public void finish(Refusal refusal) {
        if (finished(refusal.status()) && !gone) {
            try {
                outgoing.refuse(refusal);
            } catch (ConnectionLostException e) {
                gone = true;
            }
        }
    }

    /// Finishes an aborted call, unless a running handler will. This can block on the client, so it
    /// must not run on a shared thread.
    private void finishUnlessRunning() {
        synchronized (this) {
            if (running > 0) {
                return;
            }
        }
        Refusal why = call.end();
        if (why != null) {
            finish(why);
        }
    }

    /// Marks the call as finished; returns true only for the first caller.
    private boolean finished(Status.Code status) {
        synchronized (this) {
            if (finished) {
                return false;
            }
            finished = true;
        }
        request = null;
        response = null;
        deframer.close();
        call.done(status);
        return true;
    }
}
