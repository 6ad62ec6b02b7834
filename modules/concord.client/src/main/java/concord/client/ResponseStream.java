package concord.client;

import concord.core.ConcordException;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// A response stream with back-pressure. The next message is requested only when the previous one
/// is consumed, so a slow reader slows the server instead of filling a buffer.
final class ResponseStream<R> implements AutoCloseable {

    private final Attempt attempt;
    private final BlockingClientCall<?, R> call;
    private final AtomicReference<Metadata> trailers;
    private @Nullable R first;

    private ResponseStream(
            Attempt attempt, BlockingClientCall<?, R> call, AtomicReference<Metadata> trailers) {
        this.attempt = attempt;
        this.call = call;
        this.trailers = trailers;
    }

    /// Starts a call without blocking.
    static <Q, R> ResponseStream<R> of(
            Attempt attempt, MethodDescriptor<Q, R> method, CallOptions options, Q request) {
        // The call does not retain its trailers.
        var trailers = new AtomicReference<Metadata>();
        Channel noting =
                ClientInterceptors.intercept(
                        attempt.connection(),
                        MetadataUtils.newCaptureMetadataInterceptor(
                                new AtomicReference<>(), trailers));
        return new ResponseStream<>(
                attempt,
                ClientCalls.blockingV2ServerStreamingCall(noting, method, options, request),
                trailers);
    }

    Attempt attempt() {
        return attempt;
    }

    /// Waits for the one response of a call that has a deadline.
    ///
    /// @throws StatusRuntimeException if the call fails
    R only() {
        awaitFirst(Long.MAX_VALUE);
        return rest(Budget.of(ChronoUnit.FOREVER.getDuration())).getFirst();
    }

    /// Waits for the first response, which [#next] then returns.
    ///
    /// @throws StatusRuntimeException on timeout, or if the call ends first
    void awaitFirst(long timeoutNanos) {
        try {
            first =
                    next(timeoutNanos)
                            .orElseThrow(() ->
                                    Status.UNAVAILABLE
                                            .withDescription(
                                                    "the stream ended before its first message")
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
        } catch (StatusException e) {
            throw new StatusRuntimeException(e.getStatus(), trailers.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            close();
            throw Status.CANCELLED.withCause(e).asRuntimeException();
        }
    }

    private @Nullable R read(long timeoutNanos)
            throws StatusException, InterruptedException, TimeoutException {
        Budget budget = Budget.of(Duration.ofNanos(timeoutNanos));
        while (true) {
            try {
                long wait = Math.clamp(budget.leftNanos(), 0, attempt.waitNanos());
                @Nullable R response = call.read(wait, TimeUnit.NANOSECONDS);
                attempt.answered();
                return response;
            } catch (TimeoutException e) {
                if (!attempt.endure()) {
                    close();
                    throw Attempt.ABANDONED.asRuntimeException();
                }
                if (budget.leftNanos() <= 0) {
                    throw e;
                }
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
