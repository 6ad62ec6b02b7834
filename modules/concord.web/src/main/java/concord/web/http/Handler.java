package concord.web.http;

/// Handles the requests of a route. May block: each connection has its own virtual thread.
@FunctionalInterface
public interface Handler {

    /// Returns the response to a request.
    ///
    /// @throws concord.core.ConcordException or [FailureException], which become error envelopes;
    ///   any other exception is a bug
    Answer handle(Exchange exchange);
}
