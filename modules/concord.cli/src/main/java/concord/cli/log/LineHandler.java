package concord.cli.log;

import concord.core.auth.Secrets;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;

/// Writes each log record immediately and atomically, with token secrets redacted.
abstract class LineHandler extends Handler {

    private final PrintStream target;
    private final Formatter messages = new SimpleFormatter();

    LineHandler(PrintStream target) {
        this.target = target;
        setLevel(Level.ALL);
    }

    /// Formats a record, without a line terminator.
    abstract String line(LogRecord event);

    /// Formats the message with its parameters.
    final String message(LogRecord event) {
        return messages.formatMessage(event);
    }

    /// Formats a stack trace, without a final line terminator.
    static String stackTrace(Throwable thrown) {
        StringWriter trace = new StringWriter();
        thrown.printStackTrace(new PrintWriter(trace));
        return trace.toString().stripTrailing();
    }

    @Override
    public final void publish(LogRecord event) {
        if (isLoggable(event)) {
            target.println(Secrets.hidden(line(event)));
        }
    }

    @Override
    public final void flush() {
        target.flush();
    }

    @Override
    public final void close() {
        flush();
    }
}
