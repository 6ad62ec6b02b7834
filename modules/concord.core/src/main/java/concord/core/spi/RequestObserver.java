package concord.core.spi;

import java.net.SocketAddress;

/// Observes each server request, from its headers to the end of its response. The resulting
/// operations are reported to an [OperationObserver].
///
/// Implementations must be thread-safe.
@FunctionalInterface
public interface RequestObserver {

    /// An observer that does nothing.
    RequestObserver NONE = request -> Observation.NONE;

    /// Called when a request starts, on the thread that handles it. Must not block.
    Observation begin(Request request);

    /// Describes a request without its potentially sensitive path, headers and body.
    ///
    /// @param entrance HTTP or gRPC
    /// @param method the HTTP method, such as `GET`, or `_OTHER` for a non-standard one
    /// @param route the matched route, such as `/api/v1/kv/{key}` or `concord.v1.Kv/Get`; empty if
    ///   none matched
    /// @param remote the client's address
    /// @param trace the trace context from the headers
    record Request(
            Arrival.Entrance entrance,
            String method,
            String route,
            SocketAddress remote,
            TraceContext trace) {}

    /// The observation of one running request.
    @FunctionalInterface
    interface Observation {

        /// An observation that does nothing.
        Observation NONE = ignored -> {};

        /// Returns the trace context for the request's operations, if it differs from the one in
        /// the headers.
        default TraceContext trace() {
            return TraceContext.NONE;
        }

        /// Called once, when the response is complete or the client has disconnected. Must not
        /// block.
        ///
        /// @param status the HTTP status, such as `404`, or the gRPC status, such as `NOT_FOUND`
        void ended(String status);
    }
}
