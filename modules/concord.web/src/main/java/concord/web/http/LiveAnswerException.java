package concord.web.http;

import io.helidon.webserver.CloseConnectionException;

/// Leaves the route of an answer that goes on, and Helidon's routing with it. The connection stays.
final class LiveAnswerException extends CloseConnectionException {

    private static final long serialVersionUID = 1L;

    private final transient Remainder rest;

    LiveAnswerException(Remainder rest) {
        super("the response continues as a detached stream");
        this.rest = rest;
    }

    /// What is left to send.
    Remainder rest() {
        return rest;
    }
}
