package concord.cli.shell;

/// The exit codes of the process.
public final class ExitCode {

    /// The command succeeded.
    public static final int OK = 0;

    /// The command ran and failed.
    public static final int FAILED = 1;

    /// The arguments or the configuration are invalid.
    public static final int USAGE = 2;

    /// The data does not fit in the heap. The JVM itself exits with 3 if it runs out of memory
    /// later.
    public static final int HEAP_TOO_SMALL = 4;

    private ExitCode() {}
}
