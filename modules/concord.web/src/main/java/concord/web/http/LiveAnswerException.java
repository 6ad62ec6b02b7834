package concord.web.http;

import io.helidon.webserver.CloseConnectionException;

/// Unwinds the route and Helidon's routing for an open-ended response. The connection stays open.
final class LiveAnswerException extends CloseConnectionException {

    private static final long serialVersionUID = 1L;

    private final transient DetachedResponse rest;

    LiveAnswerException(DetachedResponse rest) {
        super("the response continues as a detached stream");
        this.rest = rest;
    }

    /// Returns the rest of the response.
    DetachedResponse rest() {
        return rest;
    }
}
