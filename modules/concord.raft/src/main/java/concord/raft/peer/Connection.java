package concord.raft.peer;

import java.net.SocketException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.CallOptions;
import org.apache.ratis.thirdparty.io.grpc.Channel;
import org.apache.ratis.thirdparty.io.grpc.ClientCall;
import org.apache.ratis.thirdparty.io.grpc.ClientInterceptors;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.Context;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.stub.ClientCalls;
import org.apache.ratis.thirdparty.io.grpc.stub.MetadataUtils;
import org.apache.ratis.thirdparty.io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;

/// A connection to another member. It opens on first use and can be replaced when it seems stuck:
/// after a partition TCP retransmits at growing intervals, up to minutes, and the cluster must
/// recover as soon as the network does.
///
/// Calls start and send under the monitor, and only on the current channel. gRPC can lose the end
/// of a call that is used after its channel has shut down.
public final class Connection {

    /// A connection is replaced only after this long without a message.
    static final long SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Endpoint to;
    private final Supplier<ManagedChannel> opener;
    private final NetworkLoop loop;
    private final long openingNanos;
    private @Nullable ManagedChannel channel;
    private volatile long heardNanos;
    private boolean closed;

    /// One side of a call that streams in both directions.
    ///
    /// @param <T> the type of the messages that this member sends
    public interface Stream<T> {

        /// Sends a message, which may be lost. Does not block.
        void send(T message);

        /// Ends the stream. Its listeners are not called any more.
        void close();
    }

    /// @param opening the extra time that a new connection has before it can be replaced
    Connection(Endpoint to, Supplier<ManagedChannel> opener, NetworkLoop loop, Duration opening) {
        this.openingNanos = opening.toNanos();
        this.to = to;
        this.opener = opener;
        this.loop = loop;
    }

    private synchronized ManagedChannel channel() {
        if (channel == null) {
            channel = opener.get();
            heardNanos = System.nanoTime() + openingNanos;
        }
        return closed ? channel.shutdownNow() : channel;
    }

    private static <I, O> ClientCall<I, O> newCall(
            Channel on, MethodDescriptor<I, O> method, CallOptions options) {
        // A call must not inherit the cancellation of a request that this thread is serving.
        Context outer = Context.ROOT.attach();
        try {
            return on.newCall(method, options);
        } finally {
            Context.ROOT.detach(outer);
        }
    }

    /// Makes a call with one reply, whose continuations may block.
    ///
    /// @return fails with the remote or transport error
    public synchronized <I, O> CompletableFuture<O> call(
            MethodDescriptor<I, O> method, Metadata headers, I request, Duration limit) {
        CompletableFuture<O> reply = new CompletableFuture<>();
        Channel introduced =
                ClientInterceptors.intercept(
                        channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
        ClientCalls.asyncUnaryCall(
                newCall(introduced, method, CallOptions.DEFAULT.withDeadlineAfter(limit)),
                request,
                new StreamObserver<>() {
                    @Override
                    public void onNext(O value) {
                        heardNanos = System.nanoTime();
                        reply.complete(value);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        Status status = Status.fromThrowable(failure);
                        failed(status);
                        reply.completeExceptionally(failure(status));
                    }

                    @Override
                    public void onCompleted() {
                        reply.completeExceptionally(failure(Status.OK));
                    }
                });
        return reply;
    }

    /// Opens a stream. The listeners run on the [NetworkLoop].
    ///
    /// @param ended called once, unless this side ends the stream first
    public <I, O> Stream<I> open(
            MethodDescriptor<I, O> method,
            Metadata headers,
            Consumer<O> received,
            Consumer<Status> ended) {
        OpenStream<I, O> stream;
        synchronized (this) {
            stream = new OpenStream<>(channel(), method, received, ended);
            if (!closed) {
                return stream.start(headers);
            }
        }
        return stream.start(headers); // ends at once, and its listener may take other locks
    }

    private void failed(Status status) {
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            renew();
        } else if (status.getCode() == Status.Code.UNAVAILABLE) {
            current().ifPresent(ManagedChannel::resetConnectBackoff);
            // While gRPC reconnects, calls fail at once and no deadline ends a stuck attempt.
            if (current()
                    .filter(it -> it.getState(false) == ConnectivityState.TRANSIENT_FAILURE)
                    .isPresent()) {
                renew();
            }
        }
    }

    private synchronized Optional<ManagedChannel> current() {
        return Optional.ofNullable(channel);
    }

    /// The exception for a call that ended with this status.
    public RuntimeException failure(Status status) {
        String said = status.isOk() ? "the call ended early" : status.getDescription();
        String why = said == null ? status.getCode().toString() : said;
        if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
            why = "no answer before the deadline"; // gRPC's text differs each time
        }
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            // gRPC says only "io exception"
            if (cause instanceof CertificateException || cause instanceof SocketException) {
                why = cause.getMessage();
            }
        }
        return new IllegalStateException(to + ": " + why);
    }

    /// Fails all calls and reconnects for the next one, unless the connection is merely slow.
    public void renew() {
        ManagedChannel old;
        synchronized (this) {
            old = channel;
            if (old == null || System.nanoTime() - heardNanos < SILENCE_NANOS) {
                return;
            }
            channel = null;
        }
        old.shutdownNow();
    }

    void close() {
        synchronized (this) {
            closed = true;
        }
        current().ifPresent(ManagedChannel::shutdownNow);
    }

    private final class OpenStream<I, O> extends ClientCall.Listener<O> implements Stream<I> {

        private final ManagedChannel on;
        private final ClientCall<I, O> call;
        private final Consumer<O> received;
        private final Consumer<Status> ended;
        private volatile boolean isOver;

        OpenStream(
                ManagedChannel on,
                MethodDescriptor<I, O> method,
                Consumer<O> received,
                Consumer<Status> ended) {
            this.on = on;
            this.call = newCall(on, method, CallOptions.DEFAULT.withExecutor(loop));
            this.received = received;
            this.ended = ended;
        }

        Stream<I> start(Metadata headers) {
            call.start(this, headers);
            call.request(Integer.MAX_VALUE);
            return this;
        }

        @Override
        public void send(I message) {
            synchronized (Connection.this) {
                if (!isOver && !closed && on.equals(channel)) {
                    call.sendMessage(message);
                }
            }
        }

        @Override
        public void close() {
            synchronized (Connection.this) {
                isOver = true;
                call.cancel("the stream is closed", null);
            }
        }

        @Override
        public void onMessage(O message) {
            heardNanos = System.nanoTime();
            if (!isOver) {
                received.accept(message);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (!isOver) {
                isOver = true;
                failed(status);
                ended.accept(status);
            }
        }
    }
}
