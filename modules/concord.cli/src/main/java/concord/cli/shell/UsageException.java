package concord.cli.shell;

/// Thrown for invalid command-line arguments.
public final class UsageException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /// @param message describes the error and the valid form
    public UsageException(String message) {
        super(message);
    }
}
