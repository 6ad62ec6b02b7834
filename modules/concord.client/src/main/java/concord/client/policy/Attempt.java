package concord.client.policy;

import static java.util.concurrent.TimeUnit.SECONDS;

/// One try of an operation, on the connection that was current when it began. It decides how much
/// silence is normal.
///
/// Like its operation, it belongs to one thread at a time.
public final class Attempt {

    private static final long LONGEST_QUIET_NANOS = SECONDS.toNanos(3);

    /// The time that a byte takes on the slowest supported network, of 2 Mbit/s.
    private static final long BYTE_NANOS = 4_000;

    /// A connection's head start in a contest, and an attempt's on a faulty connection.
    private static final int HEAD_START_STEPS = 2;

    private static final int MOST_DOUBLINGS = 10;

    /// What a silence calls for.
    enum Silence {
        NORMAL,
        DOUBT_THE_CONNECTION,
        ABANDON_THE_ATTEMPT
    }

    final Operation operation;
    final long startNanos;
    private final Link link;
    private final long timeoutNanos;
    private final boolean isProbe;

    /// Each earlier attempt that was abandoned doubles the time of this one, so that a slow call
    /// finishes in the end.
    private final int doublings;

    private boolean isIdle;

    Attempt(Operation operation, Link link, long now, long timeoutNanos, boolean isProbe) {
        this.operation = operation;
        this.link = link;
        this.startNanos = now;
        this.timeoutNanos = timeoutNanos;
        this.isProbe = isProbe;
        this.doublings = Math.min(operation.abandoned(), MOST_DOUBLINGS);
    }

    public Link link() {
        return link;
    }

    /// The time for the response, or for the first of a stream.
    public long timeoutNanos() {
        return timeoutNanos;
    }

    boolean isProbe() {
        return isProbe;
    }

    /// Notes that pauses between the responses are normal from now on, as in a watch.
    public void idle() {
        isIdle = true;
    }

    /// Returns how long to wait for a response before reporting [Policy#silent].
    public long waitNanos(long silentNanos, long now) {
        return Math.max(operation.stepNanos(), quietNanos(now) - silentNanos);
    }

    long headStartNanos() {
        return HEAD_START_STEPS * operation.stepNanos();
    }

    /// Returns the silence that raises no doubt. It grows, so that long calls cause few checks.
    private long quietNanos(long now) {
        return isIdle
                ? LONGEST_QUIET_NANOS
                : Math.clamp((now - startNanos) / 4, operation.stepNanos(), LONGEST_QUIET_NANOS);
    }

    Silence judge(long silentNanos, long uploadBytes, long now) {
        long unexplained = silentNanos - ((uploadBytes * BYTE_NANOS) << doublings);
        long quiet = quietNanos(now);
        if (unexplained < quiet) {
            return Silence.NORMAL;
        }
        boolean mayMove =
                (isProbe || operation.repeat().isRepeatable())
                        && unexplained >= headStartNanos() << doublings;
        // A retired connection takes no health check, so there a long silence is proof enough.
        long stranded = Math.max(LONGEST_QUIET_NANOS, operation.timeoutNanos() / 2);
        boolean isStranded = link.isRetired() && (isIdle || (unexplained >> doublings) >= stranded);
        if (mayMove
                && (isStranded || link.isWorthRetrying(operation.stepNanos(), silentNanos, now))) {
            return Silence.ABANDON_THE_ATTEMPT;
        }
        return link.hasPassedWithin(quiet, now) ? Silence.NORMAL : Silence.DOUBT_THE_CONNECTION;
    }
}
