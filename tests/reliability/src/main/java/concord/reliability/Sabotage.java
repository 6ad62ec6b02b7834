package concord.reliability;

import java.util.Locale;

/// A deliberate bug that the checkers must detect.
enum Sabotage {
    /// Nothing.
    NONE,
    /// Strong reads have no barrier.
    NO_BARRIER,
    /// Expiry uses the wall clock of the serving member.
    WALL_CLOCK_EXPIRY,
    /// Syncs do nothing.
    NO_FSYNC,
    /// Locking a lost lock again succeeds.
    BLIND_REENTRY,
    /// A new member forgets that it has yet to catch up, and stands for election.
    EARLY_VOTE;

    /// Returns the name used on the command line.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
