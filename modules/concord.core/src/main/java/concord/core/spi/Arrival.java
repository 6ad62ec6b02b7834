package concord.core.spi;

import java.net.SocketAddress;
import java.util.Locale;
import java.util.Optional;

/// The origin of a call.
///
/// @param entrance the API that received it
/// @param remote the client's address; empty for an in-process call
/// @param trace the trace context of the request
public record Arrival(Entrance entrance, Optional<SocketAddress> remote, TraceContext trace) {

    /// The origin of calls from the embedding application.
    public static final Arrival EMBEDDED =
            new Arrival(Entrance.EMBEDDED, Optional.empty(), TraceContext.NONE);

    /// Returns the origin of a remote call.
    public static Arrival from(Entrance entrance, SocketAddress remote, TraceContext trace) {
        return new Arrival(entrance, Optional.of(remote), trace);
    }

    /// Returns the trace context of the request or, if it has none, that of the current thread,
    /// which the embedding application may have set.
    public TraceContext within() {
        return trace.isPresent() ? trace : TraceContext.current();
    }

    /// The API through which a call arrives.
    public enum Entrance {
        /// The in-process Java API.
        EMBEDDED,
        /// HTTP.
        HTTP,
        /// gRPC.
        GRPC;

        /// Returns the name in lower case.
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
