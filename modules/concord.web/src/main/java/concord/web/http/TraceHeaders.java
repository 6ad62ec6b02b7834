package concord.web.http;

import concord.core.spi.TraceContext;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import java.util.Optional;

/// Parses `traceparent` and `tracestate` from HTTP headers or gRPC metadata (W3C Trace Context,
/// §3).
public final class TraceHeaders {

    static final HeaderName PARENT = HeaderNames.create("traceparent");
    private static final HeaderName STATE = HeaderNames.create("tracestate");

    private TraceHeaders() {}

    /// Returns the trace context, which is empty if the headers are missing or malformed.
    public static TraceContext of(Headers headers) {
        return headers.contains(PARENT)
                ? TraceContext.of(headers.first(PARENT), state(headers))
                : TraceContext.NONE;
    }

    /// Joins multiple `tracestate` headers into one list (§3.3).
    private static Optional<String> state(Headers headers) {
        return headers.contains(STATE)
                ? Optional.of(String.join(",", headers.get(STATE).allValues()))
                : Optional.empty();
    }
}
