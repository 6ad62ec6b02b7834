package concord.cli.log;

import java.util.List;
import java.util.logging.LogRecord;

/// Recognizes the warnings and errors that Ratis logs during an ordinary restart or leader change.
/// An operator could not tell them from faults. Failures to reach a member are not among them.
final class RatisNoise {

    private static final List<String> PHRASES =
            List.of(
                    // This member is starting or stopping.
                    "ServerNotReadyException",
                    "is expected to be opened but it is CLOSED",
                    "Timed out gracefully shutting down connection",
                    // One side has ended a stream on purpose.
                    "StatusRuntimeException: CANCELLED",
                    "Channel shutdownNow invoked",
                    "Appender is interrupted",
                    // There is a new leader, or a follower is catching up.
                    "received NOT_LEADER reply",
                    "Failed to recognize",
                    "received INCONSISTENCY reply",
                    // Repeats the preceding warning, without its cause.
                    "Follower failed (request=null");

    private RatisNoise() {}

    static boolean matches(LogRecord event) {
        if (!String.valueOf(event.getLoggerName()).startsWith("org.apache.ratis.")) {
            return false;
        }
        String text = event.getMessage() + " " + event.getThrown();
        return PHRASES.stream().anyMatch(text::contains);
    }
}
