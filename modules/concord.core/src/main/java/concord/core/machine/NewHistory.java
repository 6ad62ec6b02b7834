package concord.core.machine;

/// Chooses the revision at which a history starts that replaces a lost one under its clients.
/// Fencing tokens and lease ids are revisions, so it must be above all that the lost one reached.
///
/// No state records how far that was, or how often it has been replaced before. The clock does: a
/// new history starts at the microseconds since 1970, and no store sustains a million revisions a
/// second. That stays below 2^53, which JSON holds exactly, until the year 2255.
final class NewHistory {

    /// The distance from the last known revision if the clock is behind it, and so of no use.
    static final long MARGIN = 1_000_000_000;

    private static final long REVISIONS_PER_MILLI = 1_000;

    private NewHistory() {}

    /// @param known the last known revision of the lost history
    static long firstRevision(long known, long timeMillis) {
        long byClock = Math.multiplyExact(timeMillis, REVISIONS_PER_MILLI);
        return byClock > known ? byClock : known + MARGIN;
    }
}
