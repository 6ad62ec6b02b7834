package concord.proto;

import concord.core.ConcordException;

/// Errors for messages with unknown or missing fields.
final class Unknown {

    private Unknown() {}

    /// A request of a client.
    static ConcordException.InvalidRequest request(String message) {
        return new ConcordException.InvalidRequest(message);
    }

    /// An answer of a server.
    static ConcordException.Internal answer(String what) {
        return new ConcordException.Internal(
                "the server sent "
                        + what
                        + " that this client does not know; use a client as new as the server",
                null);
    }
}
