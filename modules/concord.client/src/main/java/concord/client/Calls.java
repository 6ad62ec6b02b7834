package concord.client;

import com.google.protobuf.Empty;
import concord.core.ConcordException;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/// Makes calls with failover. A failed call is retried on the next connection if [Repeat] allows it
/// and the operation has time left.
///
/// With several endpoints, an attempt gets half of the remaining time, so that a member that passes
/// its health check and still does not answer cannot use all of it.
final class Calls {

    private static final long SHORTEST_PAUSE_MILLIS = 10;
    private static final long LONGEST_PAUSE_MILLIS = 500;

    /// A connection that has been idle for longer may have been forgotten by a firewall.
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Failover failover;
    private final OwnWrites ownWrites = new OwnWrites();
    private volatile boolean hasConnected;

    Calls(Failover failover) {
        this.failover = failover;
    }

    Failover failover() {
        return failover;
    }

    /// Whether any call has succeeded.
    boolean hasConnected() {
        return hasConnected;
    }

    /// Makes a unary call.
    <Q, R> R ask(MethodDescriptor<Q, R> method, Q request, Repeat repeat, Budget budget) {
        return call(repeat, budget, (attempt, timeout) -> ask(attempt, method, request, timeout));
    }

    private <Q, R> R ask(
            Attempt attempt, MethodDescriptor<Q, R> method, Q request, long timeoutNanos) {
        CallOptions options =
                attempt.options().withDeadlineAfter(timeoutNanos, TimeUnit.NANOSECONDS);
        return send(attempt, method, options, request).only();
    }

    /// Opens a response stream and waits for its first message.
    <Q, R> ResponseStream<R> open(
            MethodDescriptor<Q, R> method, Q request, Repeat repeat, Budget budget) {
        return call(repeat, budget, (attempt, timeout) -> open(attempt, method, request, timeout));
    }

    private <Q, R> ResponseStream<R> open(
            Attempt attempt, MethodDescriptor<Q, R> method, Q request, long timeoutNanos) {
        var incoming = send(attempt, method, attempt.options(), request);
        incoming.awaitFirst(timeoutNanos);
        return incoming;
    }

    private <Q, R> ResponseStream<R> send(
            Attempt attempt, MethodDescriptor<Q, R> method, CallOptions options, Q request) {
        Q prepared = ownWrites.prepare(request, attempt.connection());
        return ResponseStream.of(attempt, method, options, prepared);
    }

    /// Reads a whole response stream, starting over if it is interrupted.
    <Q, R> List<R> all(MethodDescriptor<Q, R> method, Q request, Budget budget) {
        return call(
                Repeat.READ,
                budget,
                (attempt, timeout) -> open(attempt, method, request, timeout).rest(budget));
    }

    /// Uploads a file to the current server and waits for the response. The input cannot be read
    /// twice, so there are no retries; the caller must check first that the server is reachable.
    ///
    /// @param unknown appended to the error message if the response is lost
    <Q, R> R upload(MethodDescriptor<Q, R> method, Upload<Q> upload, String unknown) {
        if (failover.isClosed()) {
            throw closed();
        }
        return RequestStream.send(failover.current(), method, upload, unknown);
    }

    /// Produces the request messages of an upload.
    @FunctionalInterface
    interface Upload<Q> {

        /// Sends all messages to the sink.
        void to(RequestStream.Sink<Q> sink) throws IOException;
    }

    /// @param work makes one attempt, within a time in nanoseconds
    private <R> R call(Repeat repeat, Budget budget, BiFunction<Attempt, Long, R> work) {
        RetryHistory past = new RetryHistory(failover, repeat, budget);
        while (true) {
            if (failover.isClosed()) {
                throw past.count() == 0 ? closed() : past.unanswered();
            }
            long left = budget.leftNanos();
            if (left <= 0) {
                throw past.unanswered();
            }
            Attempt attempt = past.next(repeat);
            try {
                if (!repeat.anywhere && !attempt.connection().wasHeardWithin(IDLE_NANOS)) {
                    tryOut(past.next(Repeat.READ), half(left));
                    attempt = past.next(repeat);
                    left = budget.leftNanos();
                }
                R result = work.apply(attempt, repeat.anywhere ? half(left) : left);
                hasConnected = true;
                if (repeat.write) {
                    ownWrites.written();
                }
                return result;
            } catch (StatusRuntimeException e) {
                if (Thread.currentThread().isInterrupted()) {
                    throw interrupted(repeat, e);
                }
                if (!Failures.isPassing(e.getStatus(), e.getTrailers()) && !past.isUnsure(e)) {
                    throw Failures.of(e.getStatus(), e.getTrailers());
                }
                attempt.failed(e.getStatus());
                past.add(e, attempt.traffic());
            }
            if (past.isOver()) {
                throw past.unanswered();
            }
            pause(repeat, past.count(), budget);
        }
    }

    /// Tests a connection before a call that cannot be repeated is risked on it. That call is made
    /// even if no member is ready, since a full store must still take deletions.
    private void tryOut(Attempt attempt, long timeoutNanos) {
        try {
            if (!HealthCheck.isServing(
                    ask(attempt, HealthCheck.METHOD, Empty.getDefaultInstance(), timeoutNanos))) {
                attempt.awaitRivals();
            }
        } catch (StatusRuntimeException e) {
            Metadata answer = e.getTrailers();
            if (answer == null || answer.keys().isEmpty()) {
                throw e; // any answer will do, such as a proxy's refusal of the check
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted(Repeat.READ, e); // nothing was sent
        }
    }

    /// Returns half of the remaining time, or all of it if there is only one endpoint.
    private long half(long left) {
        return failover.endpoints() > 1
                ? Math.max(left / 2, Math.min(left, Attempt.TELLING_TIMEOUT_NANOS))
                : left;
    }

    /// Backs off after every endpoint has failed, longer in each round.
    private void pause(Repeat repeat, int failures, Budget budget) {
        if (failures % failover.endpoints() != 0) {
            return;
        }
        int rounds = failures / failover.endpoints();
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
