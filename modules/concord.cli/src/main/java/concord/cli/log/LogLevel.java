package concord.cli.log;

import java.util.logging.Level;

/// The values of `log.level`. Each level includes those before it.
public enum LogLevel {
    /// Failures.
    ERROR,
    /// Conditions that need attention.
    WARNING,
    /// Lifecycle events of the member.
    INFO,
    /// Diagnostic detail.
    DEBUG,
    /// Everything.
    TRACE;

    /// Returns the level for Concord's loggers.
    Level own() {
        return switch (this) {
            case ERROR -> Level.SEVERE;
            case WARNING -> Level.WARNING;
            case INFO -> Level.INFO;
            case DEBUG -> Level.FINE;
            case TRACE -> Level.ALL;
        };
    }

    /// Returns the level for bundled libraries, which are too verbose at the same level.
    Level libraries() {
        return switch (this) {
            case ERROR, WARNING -> Level.SEVERE;
            case INFO -> Level.WARNING;
            case DEBUG -> Level.INFO;
            case TRACE -> Level.FINE;
        };
    }
}
