package concord.core.request;

import java.util.concurrent.CompletionException;

/// The failures of pipelined requests.
public final class Futures {

    private Futures() {}

    /// The failure of a future, without the wrapper that dependent stages add.
    public static Throwable cause(Throwable thrown) {
        Throwable cause = thrown.getCause();
        return thrown instanceof CompletionException && cause != null ? cause : thrown;
    }
}
