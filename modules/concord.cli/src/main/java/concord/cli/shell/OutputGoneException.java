package concord.cli.shell;

import java.io.IOException;

/// Thrown when standard output is a closed pipe.
public final class OutputGoneException extends IOException {

    private static final long serialVersionUID = 1L;
}
