package concord.client;

import concord.core.spi.TraceContext;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import java.util.Optional;
import java.util.function.Supplier;

/// Adds W3C Trace Context headers to calls.
final class Traces implements ClientInterceptor {

    private static final Metadata.Key<String> PARENT =
            Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER);

    private static final Metadata.Key<String> STATE =
            Metadata.Key.of("tracestate", Metadata.ASCII_STRING_MARSHALLER);

    private final Supplier<String> application;

    /// @param application supplies the `traceparent` of the calling thread
    Traces(Supplier<String> application) {
        this.application = application;
    }

    /// Returns the trace context of the current thread.
    TraceContext now() {
        TraceContext within = TraceContext.current();
        return within.isPresent()
                ? within
                : TraceContext.of(Optional.of(application.get()), Optional.empty());
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(
            MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
        TraceContext trace = now();
        ClientCall<Q, R> call = next.newCall(method, options);
        if (!trace.isPresent()) {
            return call;
        }
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<R> answers, Metadata headers) {
                headers.put(PARENT, trace.traceparent());
                if (!trace.tracestate().isEmpty()) {
                    headers.put(STATE, trace.tracestate());
                }
                super.start(answers, headers);
            }
        };
    }
}
