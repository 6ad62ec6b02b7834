package concord.client;

import concord.core.request.Context;
import concord.proto.Names;
import concord.proto.v1.ClusterGrpc;
import concord.proto.v1.Consistency;
import concord.proto.v1.StatusRequest;
import concord.proto.v1.StatusResponse;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.List;

/// Makes the calls of one request.
///
/// @param calls the transport
/// @param context the read consistency and timeout of the request
record Remote(Calls calls, Context context) {

    Duration timeout() {
        return context.timeout();
    }

    Budget budget() {
        return Budget.of(context.timeout());
    }

    Consistency consistency() {
        return Names.message(context.level());
    }

    <Q, R> R ask(MethodDescriptor<Q, R> method, Q request, Repeat repeat) {
        return calls.ask(method, request, repeat, budget());
    }

    <Q, R> R read(MethodDescriptor<Q, R> method, Q request) {
        return ask(method, request, Repeat.READ);
    }

    StatusResponse status() {
        return read(ClusterGrpc.getStatusMethod(), StatusRequest.getDefaultInstance());
    }

    <Q, R> ResponseStream<R> open(MethodDescriptor<Q, R> method, Q request) {
        return calls.open(method, request, Repeat.READ, budget());
    }

    /// Reads a whole response stream.
    <Q, R> List<R> all(MethodDescriptor<Q, R> method, Q request) {
        return calls.all(method, request, budget());
    }

    /// Uploads a file, skipping unreachable servers before the first byte is sent.
    ///
    /// @param unknown appended to the error message if the response is lost
    <Q, R> R upload(MethodDescriptor<Q, R> method, Calls.Upload<Q> upload, String unknown) {
        status();
        return calls.upload(method, upload, unknown);
    }
}
