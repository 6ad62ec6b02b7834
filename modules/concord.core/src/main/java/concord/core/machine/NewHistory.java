package concord.core.machine;

import java.time.Instant;

/// Chooses the revision at which a history starts that replaces a lost one under its clients.
/// Fencing tokens and most lease ids are revisions, so it must be above all that the lost one
/// reached.
///
/// No state records how far that was, or how often it has been replaced before. The clock does: a
/// new history starts at the revision that a store would have reached by writing at a steady, high
/// rate. Lua's JSON writes only 14 digits, and that rate needs no more until the year 2088. A
/// history that already has more digits goes by the microseconds since 1970, as in format 6.
public final class NewHistory {

    /// The least distance from a known revision that is ahead of the clock.
    static final long MARGIN = 1_000_000_000;

    /// The first command format with histories of at most 14 digits.
    private static final int SHORT_FORMAT = 7;

    private static final long FIFTEEN_DIGITS = 100_000_000_000_000L;
    private static final Pace SHORT =
            new Pace(Instant.parse("2025-01-01T00:00:00Z").toEpochMilli(), 50);
    private static final Pace LONG = new Pace(0, 1_000);

    private record Pace(long startMillis, long revisionsPerMilli) {

        long at(long timeMillis) {
            return Math.multiplyExact(
                    Math.max(timeMillis, startMillis) - startMillis, revisionsPerMilli);
        }
    }

    private NewHistory() {}

    /// The revision that the clock gives a store which has had none from it.
    static long revisionAt(long timeMillis) {
        return SHORT.at(timeMillis);
    }

    /// Whether a later revision belongs to another history than the one that had `known` at a time.
    public static boolean isAnother(long later, long known, long knownMillis) {
        long earliestStart = SHORT.at(knownMillis);
        return later < known || (known < earliestStart && earliestStart <= later);
    }

    /// @param format the command format whose rule applies
    /// @param known the last known revision of the lost history
    /// @param knownMillis the time at which it had that revision; 0 if unknown
    static long firstRevision(int format, long known, long knownMillis, long nowMillis) {
        if (format < SHORT_FORMAT) {
            return LONG.at(nowMillis) > known ? LONG.at(nowMillis) : known + MARGIN;
        }
        Pace pace = known < FIFTEEN_DIGITS ? SHORT : LONG;
        long then = pace.at(knownMillis);
        long now = pace.at(nowMillis);
        // A history that was ahead keeps its lead, so that a later restore starts higher still.
        boolean wasAhead = known >= now || (then > 0 && known > then);
        return wasAhead ? known + MARGIN + Math.max(0, now - then) : now;
    }
}
