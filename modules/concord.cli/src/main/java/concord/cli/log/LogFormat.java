package concord.cli.log;

/// The values of `log.format`.
public enum LogFormat {
    /// Plain text.
    TEXT,
    /// One JSON object per line.
    JSON
}
