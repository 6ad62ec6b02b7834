package concord.client;

import concord.core.ConcordException;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/// A response stream with back-pressure. The next message is requested only when the previous one
/// is consumed, so a slow reader slows the server instead of filling a buffer.
final class ResponseStream<R> implements AutoCloseable {

    /// What gRPC's thread hands to the reader: a response, or else the end of the call.
    private record Arrival<R>(@Nullable R response, Status status, @Nullable Metadata trailers) {}

    private final Exchange exchange;
    private final ClientCall<?, R> call;
    private final boolean hasOneResponse;
    private final BlockingQueue<Arrival<R>> arrivals = new LinkedBlockingQueue<>();
    private @Nullable R first;
    private @Nullable Arrival<R> end;

    private ResponseStream(Exchange exchange, ClientCall<?, R> call, boolean hasOneResponse) {
        this.exchange = exchange;
        this.call = call;
        this.hasOneResponse = hasOneResponse;
    }

    /// Starts a call without blocking.
    ///
    /// @param hasOneResponse hands the response over only with the status, which wakes the reader
    ///   once
    static <Q, R> ResponseStream<R> start(
            Exchange exchange,
            ClientCall<Q, R> call,
            Metadata headers,
            Q request,
            boolean hasOneResponse) {
        var stream = new ResponseStream<>(exchange, call, hasOneResponse);
        call.start(stream.new Receiver(), headers);
        try {
            call.request(1);
            call.sendMessage(request);
            call.halfClose();
        } catch (Throwable e) {
            stream.close();
            throw e;
        }
        return stream;
    }

    private final class Receiver extends ClientCall.Listener<R> {
        private @Nullable R only;

        @Override
        public void onMessage(R response) {
            if (hasOneResponse) {
                only = response;
            } else {
                arrivals.add(new Arrival<>(response, Status.OK, null));
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            exchange.traffic().ended();
            arrivals.add(new Arrival<>(status.isOk() ? only : null, status, trailers));
        }
    }

    Exchange exchange() {
        return exchange;
    }

    /// Waits for a response that must come, of a call that has a deadline.
    ///
    /// @throws StatusRuntimeException if the call fails or ends first
    R required() {
        return required(Long.MAX_VALUE);
    }

    /// Waits for the first response, which [#next] then returns.
    ///
    /// @throws StatusRuntimeException on timeout, or if the call ends first
    void awaitFirst(long timeoutNanos) {
        first = required(timeoutNanos);
    }

    private R required(long timeoutNanos) {
        try {
            return next(timeoutNanos)
                    .orElseThrow(() ->
                            Status.UNAVAILABLE
                                    .withDescription("the call ended before its response")
                                    .asRuntimeException());
        } catch (TimeoutException e) {
            close();
            throw Status.DEADLINE_EXCEEDED.withCause(e).asRuntimeException();
        }
    }

    /// Waits for all remaining responses.
    ///
    /// @throws StatusRuntimeException if the call fails or times out
    List<R> rest(Budget budget) {
        List<R> rest = new ArrayList<>();
        try {
            while (true) {
                Optional<R> part = next(budget.leftNanos());
                if (part.isEmpty()) {
                    return rest;
                }
                rest.add(part.get());
            }
        } catch (TimeoutException e) {
            close();
            throw Status.DEADLINE_EXCEEDED.withCause(e).asRuntimeException();
        }
    }

    /// Waits for the next response; returns empty at the end of the stream.
    ///
    /// @throws StatusRuntimeException if the call fails or the thread is interrupted; the interrupt
    ///   status is preserved
    /// @throws TimeoutException if no response arrives in time
    Optional<R> next(long timeoutNanos) throws TimeoutException {
        @Nullable R early = first;
        if (early != null) {
            first = null;
            return Optional.of(early);
        }
        try {
            return Optional.ofNullable(read(timeoutNanos));

        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close();
            throw Status.CANCELLED.withCause(e).asRuntimeException();
        }
    }

    private @Nullable R read(long timeoutNanos) throws InterruptedException, TimeoutException {
        Arrival<R> arrival = end == null ? await(timeoutNanos) : end;
        if (arrival.trailers != null) {
            end = new Arrival<>(null, arrival.status, arrival.trailers);
        } else {
            call.request(1);
        }
        if (!arrival.status.isOk()) {
            throw arrival.status.asRuntimeException(arrival.trailers);
        }
        exchange.answered();
        return arrival.response;
    }

    private Arrival<R> await(long timeoutNanos) throws InterruptedException, TimeoutException {
        Budget budget = exchange.budget(Duration.ofNanos(timeoutNanos));
        while (true) {
            long wait = Math.clamp(budget.leftNanos(), 0, exchange.waitNanos());
            Arrival<R> arrival = arrivals.poll(wait, TimeUnit.NANOSECONDS);
            if (arrival != null) {
                return arrival;
            }
            if (!exchange.endure()) {
                close();
                throw Faults.ABANDONED.asRuntimeException();
            }
            if (budget.leftNanos() <= 0) {
                throw new TimeoutException();
            }
        }
    }

    /// Waits for the next response; returns empty at the end of the stream.
    ///
    /// @throws ConcordException if the call fails or times out
    Optional<R> waited(Duration timeout) {
        try {
            return next(timeout.toNanos());
        } catch (TimeoutException e) {
            close();
            throw ConcordException.Timeout.ofRead(timeout);
        } catch (StatusRuntimeException e) {
            throw Failures.of(e.getStatus(), e.getTrailers());
        }
    }

    /// Cancels the call and unblocks a waiting reader.
    @Override
    public void close() {
        call.cancel("cancelled by the client", null);
    }
}
