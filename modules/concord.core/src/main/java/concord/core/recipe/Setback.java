package concord.core.recipe;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.WARNING;

import concord.core.hold.Background;
import concord.core.hold.Stopwatch;
import java.lang.reflect.UndeclaredThrowableException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The last time that the work of a [Participant] could not run. It is *open* while the instance
/// stays out for that reason. The participant's thread opens and closes it, and any thread may use
/// the other methods.
final class Setback {

    /// It is reported for this long after it was closed, since the work may fail again at once.
    private static final Duration PROBATION = Duration.ofSeconds(5);

    /// The work of a thousand partitions may fail together.
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

    private final Background clocks;
    private final String subject;

    private volatile @Nullable Throwable cause;
    private volatile boolean isOpen;
    private volatile Stopwatch sinceChange;
    private volatile @Nullable Stopwatch sinceWarning;

    /// @param subject completes "The work of"
    Setback(Background clocks, String subject) {
        this.clocks = clocks;
        this.subject = subject;
        this.sinceChange = Stopwatch.start(clocks);
    }

    /// Logs one failure of the work.
    void log(Throwable failure) {
        Stopwatch last = sinceWarning;
        boolean warns = last == null || last.shows(LOG_INTERVAL);
        if (warns) {
            sinceWarning = Stopwatch.start(clocks);
        }
        Background.log(warns ? WARNING : DEBUG, "The work of " + subject + " has failed.", failure);
    }

    void open(Throwable failure) {
        cause = failure;
        change(true);
    }

    void close() {
        change(false);
    }

    private void change(boolean opens) {
        if (isOpen != opens) {
            sinceChange = Stopwatch.start(clocks);
            isOpen = opens;
        }
    }

    boolean isOpen() {
        return isOpen;
    }

    /// Whether it was opened or closed at least this long ago.
    boolean hasLasted(Duration time) {
        return sinceChange.shows(time);
    }

    /// Describes it without the failure's message, which may quote a secret.
    Optional<String> problem() {
        return Optional.ofNullable(cause)
                .filter(_ -> isOpen || !hasLasted(PROBATION))
                .map(it ->
                        "The work of %s %s, so this instance leaves it to the others and tries again later. The log has the failure."
                                .formatted(
                                        subject,
                                        it instanceof OutOfMemoryError
                                                ? "gets no thread or no memory"
                                                : "fails with "
                                                        + unwrapped(it).getClass().getName()));
    }

    /// Proxies and reflection wrap a checked exception.
    private static Throwable unwrapped(Throwable failure) {
        return failure instanceof UndeclaredThrowableException
                ? Objects.requireNonNullElse(failure.getCause(), failure)
                : failure;
    }
}
