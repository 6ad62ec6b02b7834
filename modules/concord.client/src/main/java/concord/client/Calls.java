package concord.client;

import concord.core.ConcordException;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/// Makes calls with failover. A failed call is retried on the next server if [Repeat] allows it and
/// the operation has time left.
///
/// With several servers, an attempt gets half of the remaining time, so that a partitioned member
/// cannot use all of it. The same limit applies to connecting for a non-idempotent call, since
/// nothing is sent until the connection is ready.
final class Calls {

    private static final long LEAST_PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long SHORTEST_PAUSE_MILLIS = 10;
    private static final long LONGEST_PAUSE_MILLIS = 500;

    /// One attempt.
    @FunctionalInterface
    interface Attempt<R> {
        R on(Channel channel, CallOptions options, long patienceNanos);
    }

    private final Channels channels;

    Calls(Channels channels) {
        this.channels = channels;
    }

    Channels channels() {
        return channels;
    }

    /// Makes a unary call.
    <Q, R> R ask(MethodDescriptor<Q, R> method, Q request, Repeat repeat, Budget budget) {
        return call(
                repeat,
                budget,
                (channel, options, patience) ->
                        ClientCalls.blockingUnaryCall(
                                channel,
                                method,
                                options.withDeadlineAfter(patience, TimeUnit.NANOSECONDS),
                                request));
    }

    /// Opens a response stream and waits for its first message.
    <Q, R> ResponseStream<R> open(
            MethodDescriptor<Q, R> method, Q request, Repeat repeat, Budget budget) {
        return stream(method, request, repeat, budget, incoming -> incoming);
    }

    /// Reads a whole response stream, starting over if it is interrupted.
    <Q, R> List<R> all(MethodDescriptor<Q, R> method, Q request, Budget budget) {
        return stream(method, request, Repeat.READ, budget, incoming -> incoming.rest(budget));
    }

    /// Uploads a file to the current server and waits for the response. The input cannot be read
    /// twice, so there are no retries; the caller must check first that the server is reachable.
    ///
    /// @param unknown appended to the error message if the response is lost
    <Q, R> R upload(MethodDescriptor<Q, R> method, Upload<Q> upload, String unknown) {
        if (channels.isClosed()) {
            throw closed();
        }
        return RequestStream.send(channels.channel(channels.current()), method, upload, unknown);
    }

    /// Produces the request messages of an upload.
    @FunctionalInterface
    interface Upload<Q> {

        /// Sends all messages to the sink.
        void to(RequestStream.Sink<Q> sink) throws IOException;
    }

    private <Q, R, T> T stream(
            MethodDescriptor<Q, R> method,
            Q request,
            Repeat repeat,
            Budget budget,
            Function<ResponseStream<R>, T> then) {
        return call(
                repeat,
                budget,
                (channel, options, patience) -> {
                    var incoming = ResponseStream.of(channel, method, options, request);
                    incoming.awaitFirst(patience);
                    return then.apply(incoming);
                });
    }

    private <R> R call(Repeat repeat, Budget budget, Attempt<R> attempt) {
        Attempts past = new Attempts(channels, repeat, budget);
        while (true) {
            if (channels.isClosed()) {
                throw past.count() == 0 ? closed() : past.unanswered();
            }
            long left = budget.leftNanos();
            if (left <= 0) {
                throw past.unanswered();
            }
            int number = channels.current();
            SendTracer sent = new SendTracer();
            try {
                if (!repeat.anywhere) {
                    awaitConnection(number, half(left));
                    left = budget.leftNanos();
                }
                return attempt.on(
                        channels.channel(number),
                        CallOptions.DEFAULT.withStreamTracerFactory(sent),
                        repeat.anywhere ? half(left) : left);
            } catch (StatusRuntimeException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw interrupted(repeat, e);
                }
                if (!Failures.isPassing(e.getStatus(), e.getTrailers()) && !past.isUnsure(e)) {
                    throw Failures.of(e.getStatus(), e.getTrailers());
                }
                if (ClusterPin.isForeign(e)) {
                    channels.disconnect(number);
                }
                channels.leave(number);
                past.add(e, sent);
            }
            if (past.isOver()) {
                throw past.unanswered();
            }
            pause(repeat, past.count(), budget);
        }
    }

    /// Returns half of the remaining time, or all of it if there is only one server.
    private long half(long left) {
        return channels.count() > 1
                ? Math.max(left / 2, Math.min(left, LEAST_PATIENCE_NANOS))
                : left;
    }

    private void awaitConnection(int number, long patience) {
        try {
            if (!channels.awaitConnection(number, patience)) {
                throw Status.UNAVAILABLE
                        .withDescription(
                                "no connection within "
                                        + TimeUnit.NANOSECONDS.toMillis(patience)
                                        + " ms")
                        .asRuntimeException();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted(Repeat.READ, e); // nothing was sent
        }
    }

    /// Backs off after every server has failed, longer in each round.
    private void pause(Repeat repeat, int failures, Budget budget) {
        if (failures % channels.count() != 0) {
            return;
        }
        int rounds = failures / channels.count();
        long millis = Math.min(LONGEST_PAUSE_MILLIS, SHORTEST_PAUSE_MILLIS << Math.min(rounds, 10));
        long spread = ThreadLocalRandom.current().nextLong(millis / 2, millis + 1);
        long left = TimeUnit.NANOSECONDS.toMillis(budget.leftNanos());
        try {
            Thread.sleep(Math.clamp(left, 0, spread));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted(repeat, e);
        }
    }

    static ConcordException interrupted(Repeat repeat, Throwable cause) {
        return new ConcordException.Unavailable(
                "interrupted while waiting; "
                        + (repeat.write
                                ? "the write may or may not take effect"
                                : "nothing was changed"),
                cause);
    }

    static ConcordException closed() {
        return new ConcordException.Unavailable("the client is closed");
    }
}
