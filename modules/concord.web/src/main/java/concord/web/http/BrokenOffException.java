package concord.web.http;

import io.helidon.webserver.CloseConnectionException;

/// Closes the connection when a partially sent response fails.
final class BrokenOffException extends CloseConnectionException {

    private static final long serialVersionUID = 1L;

    BrokenOffException(Exception cause) {
        super("the response was aborted", cause);
    }
}
