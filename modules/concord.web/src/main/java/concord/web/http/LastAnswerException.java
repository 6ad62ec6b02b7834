package concord.web.http;

import io.helidon.webserver.CloseConnectionException;

/// Closes a connection after a response with `Connection: close`. The request has been fully read.
final class LastAnswerException extends CloseConnectionException {

    private static final long serialVersionUID = 1L;

    LastAnswerException() {
        super("the client or server asked to close the connection");
    }
}
