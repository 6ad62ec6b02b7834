package concord.cli.remote;

import concord.core.Lifetime;
import concord.core.spi.Typed;
import java.time.Duration;

/// Times as people type them: `500ms`, `30s`, `1m30s`, `2h`, `7d`; a bare number is seconds. At
/// most a hundred years.
public final class Durations {

    /// As long as anything may live: with more, clocks and counters overflow.
    private static final Duration LONGEST = Lifetime.LONGEST_TTL;

    private Durations() {}

    /// The time that a text is.
    ///
    /// @param what what it is for, for the message
    /// @throws UsageException when it is none
    public static Duration parse(String what, String text) {
        try {
            Duration time = Typed.seconds(text);
            if (time.compareTo(LONGEST) <= 0) {
                return time;
            }
        } catch (IllegalArgumentException e) {
            throw new UsageException(
                    what
                            + " is '"
                            + Typed.shown(text)
                            + "'; it must be a duration, such as 500ms, 30s, 1m30s or 2h");
        } catch (ArithmeticException e) {
            // refused below, as what is too long
        }
        throw new UsageException(
                what + " is '" + text + "'; it must be at most " + LONGEST.toDays() + "d");
    }
}
