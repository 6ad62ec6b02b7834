package concord.json;

import concord.core.Lifetime;
import java.time.Duration;

/// TTLs in whole seconds, as JSON represents them.
public final class Seconds {

    /// The valid range, for messages.
    public static final String TTL =
            "a whole number of seconds from 1 to " + Lifetime.LONGEST_TTL.toSeconds();

    private Seconds() {}

    /// Whether a number of seconds is a valid TTL.
    public static boolean isTtl(long seconds) {
        return seconds >= 1 && seconds <= Lifetime.LONGEST_TTL.toSeconds();
    }

    /// The remaining time in seconds, rounded up to at least 1.
    public static long of(Duration left) {
        return Math.max(1, left.plusMillis(999).toSeconds());
    }
}
