package concord.web.grpc.wire;

/// Thrown when a send fails because the client has disconnected. No status can be returned.
final class ConnectionLostException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ConnectionLostException(RuntimeException cause) {
        super(cause);
    }
}
