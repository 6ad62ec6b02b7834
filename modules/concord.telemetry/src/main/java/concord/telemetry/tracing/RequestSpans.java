package concord.telemetry.tracing;

import concord.core.spi.Arrival;
import concord.core.spi.RequestObserver;
import concord.core.spi.TraceContext;
import concord.opentelemetry.api.common.AttributeKey;
import concord.opentelemetry.api.trace.Span;
import concord.opentelemetry.api.trace.SpanBuilder;
import concord.opentelemetry.api.trace.SpanKind;
import concord.opentelemetry.api.trace.StatusCode;
import concord.opentelemetry.api.trace.Tracer;
import java.net.InetSocketAddress;
import java.util.Set;

/// Creates a server span per request, following the OpenTelemetry HTTP and RPC conventions. Spans
/// use the route template as name and path, because the actual path contains the key.
///
/// @param sampler samples requests outside a trace
/// @param scheme `http` or `https`
record RequestSpans(Tracer tracer, RatioSampler sampler, String scheme) implements RequestObserver {

    private static final AttributeKey<String> METHOD =
            AttributeKey.stringKey("http.request.method");
    private static final AttributeKey<String> ROUTE = AttributeKey.stringKey("http.route");
    private static final AttributeKey<String> SCHEME = AttributeKey.stringKey("url.scheme");
    private static final AttributeKey<String> PATH = AttributeKey.stringKey("url.path");
    private static final AttributeKey<Long> STATUS =
            AttributeKey.longKey("http.response.status_code");
    private static final AttributeKey<String> RPC_SYSTEM =
            AttributeKey.stringKey("rpc.system.name");
    private static final AttributeKey<String> RPC_METHOD = AttributeKey.stringKey("rpc.method");
    private static final AttributeKey<String> RPC_STATUS =
            AttributeKey.stringKey("rpc.response.status_code");
    private static final AttributeKey<String> CLIENT = AttributeKey.stringKey("client.address");
    private static final AttributeKey<Long> CLIENT_PORT = AttributeKey.longKey("client.port");
    static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");

    private static final String OTHER = "_OTHER";
    private static final int SERVER_ERRORS = 500;

    /// The gRPC statuses that indicate a server error.
    private static final Set<String> RPC_ERRORS =
            Set.of(
                    "UNKNOWN",
                    "DEADLINE_EXCEEDED",
                    "UNIMPLEMENTED",
                    "INTERNAL",
                    "UNAVAILABLE",
                    "DATA_LOSS");

    @Override
    public Observation begin(Request request) {
        TraceContext parent = request.trace();
        if (parent.isPresent() ? !parent.isSampled() : !sampler.toss()) {
            return Observation.NONE;
        }
        boolean isRpc = request.entrance() == Arrival.Entrance.GRPC;
        SpanBuilder builder =
                (isRpc ? rpc(request) : http(request))
                        .setParent(Contexts.parent(parent))
                        .setSpanKind(SpanKind.SERVER);
        if (request.remote() instanceof InetSocketAddress remote) {
            builder.setAttribute(
                    CLIENT,
                    remote.getAddress() == null
                            ? remote.getHostString()
                            : remote.getAddress().getHostAddress());
            builder.setAttribute(CLIENT_PORT, (long) remote.getPort());
        }
        Span span = builder.startSpan();
        return new Seen(span, Contexts.of(span, parent), isRpc);
    }

    private SpanBuilder http(Request request) {
        String method = request.method().equals(OTHER) ? "HTTP" : request.method();
        SpanBuilder builder =
                tracer.spanBuilder(
                        request.route().isEmpty() ? method : method + " " + request.route());
        if (!request.route().isEmpty()) {
            builder.setAttribute(ROUTE, request.route());
        }
        return builder.setAttribute(METHOD, request.method())
                .setAttribute(SCHEME, scheme)
                .setAttribute(PATH, request.route().isEmpty() ? "/" : request.route());
    }

    private SpanBuilder rpc(Request request) {
        String method = request.route().isEmpty() ? OTHER : request.route();
        return tracer.spanBuilder(request.route().isEmpty() ? "grpc" : method)
                .setAttribute(RPC_SYSTEM, "grpc")
                .setAttribute(RPC_METHOD, method);
    }

    private record Seen(Span span, TraceContext trace, boolean isRpc) implements Observation {

        @Override
        public void ended(String status) {
            if (isRpc) {
                span.setAttribute(RPC_STATUS, status);
            } else {
                span.setAttribute(STATUS, Long.parseLong(status));
            }
            if (isRpc ? RPC_ERRORS.contains(status) : Integer.parseInt(status) >= SERVER_ERRORS) {
                span.setAttribute(ERROR, status);
                span.setStatus(StatusCode.ERROR);
            }
            span.end();
        }
    }
}
