package concord.client;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import concord.client.policy.Attempt;
import concord.client.policy.Fault;
import concord.core.request.Ticket;
import concord.proto.Tickets;
import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Carries out one [Attempt] as a gRPC call, and tells the policy what becomes of it.
///
/// It is not thread-safe, and belongs to the thread that waits for the call.
final class Exchange {

    private static final Metadata.Key<String> TICKET =
            Metadata.Key.of(Tickets.KEY, Metadata.ASCII_STRING_MARSHALLER);

    private final Connections connections;
    private final Connection connection;
    private final Attempt attempt;
    private final Traffic traffic;
    private final AccessToken token;
    private String sentToken = "";

    Exchange(Connections connections, Connection connection, Attempt attempt, AccessToken token) {
        this.token = token;
        this.connections = connections;
        this.connection = connection;
        this.attempt = attempt;
        this.traffic = new Traffic(connection.uploadBytes(), connections::nanoTime);
    }

    Attempt attempt() {
        return attempt;
    }

    /// Whether a server may have refused the call for a token that has been replaced since.
    boolean hasOutdatedToken(StatusRuntimeException failure) {
        return Failures.mayBlameToken(failure) && isTokenReplaced();
    }

    boolean isTokenReplaced() {
        return !token.newest().equals(sentToken);
    }

    Budget budget(Duration timeout) {
        return connections.budget(timeout);
    }

    Traffic traffic() {
        return traffic;
    }

    /// Makes a call with one response.
    ///
    /// @param ticket null outside a session
    /// @throws StatusRuntimeException if the call fails
    <Q, R> R ask(MethodDescriptor<Q, R> method, Q request, @Nullable Ticket ticket) {
        return call(method, request, withDeadline(), ticket, true).required();
    }

    /// Starts a call whose responses must all arrive within the attempt's time.
    <Q, R> ResponseStream<R> start(MethodDescriptor<Q, R> method, Q request, Ticket ticket) {
        return call(method, request, withDeadline(), ticket, false);
    }

    /// Starts a call whose responses may go on for ever.
    <Q, R> ResponseStream<R> stream(MethodDescriptor<Q, R> method, Q request) {
        return call(method, request, CallOptions.DEFAULT, null, false);
    }

    private CallOptions withDeadline() {
        return CallOptions.DEFAULT.withDeadlineAfter(attempt.timeoutNanos(), NANOSECONDS);
    }

    private <Q, R> ResponseStream<R> call(
            MethodDescriptor<Q, R> method,
            Q request,
            CallOptions options,
            @Nullable Ticket ticket,
            boolean hasOneResponse) {
        Metadata headers = new Metadata();
        if (ticket != null) {
            headers.put(TICKET, Tickets.text(ticket));
        }
        sentToken = token.current(connections.nanoTime());
        CallOptions all =
                options.withStreamTracerFactory(traffic).withOption(AccessToken.OPTION, sentToken);
        return ResponseStream.start(
                this, connection.newCall(method, all), headers, request, hasOneResponse);
    }

    /// Returns how long to wait for a response before the next call of [#endure].
    long waitNanos() {
        return attempt.waitNanos(traffic.silentNanos(), connections.nanoTime());
    }

    /// Reports that no response has arrived.
    ///
    /// @return false if the call must be abandoned
    boolean endure() {
        return connections.ask((policy, now) ->
                policy.silent(attempt, traffic.silentNanos(), traffic.uploadBytes(), now));
    }

    /// Reports a response.
    void answered() {
        traffic.received();
        connections.tell((policy, now) -> policy.answered(attempt, now));
    }

    /// Reports the failure of the call.
    void failed(StatusRuntimeException failure) {
        Fault fault = Faults.of(failure, traffic, hasOutdatedToken(failure));
        connections.tell((policy, now) -> policy.failed(attempt, fault, now));
    }
}
