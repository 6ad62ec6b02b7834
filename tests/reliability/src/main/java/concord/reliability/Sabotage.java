package concord.reliability;

import java.util.Locale;

/// A deliberate bug that the checkers must detect.
enum Sabotage {
    /// Nothing.
    NONE,
    /// Strong reads have no barrier.
    NO_BARRIER;

    /// Returns the name used on the command line.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
