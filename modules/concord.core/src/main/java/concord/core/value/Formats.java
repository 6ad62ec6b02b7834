package concord.core.value;

import concord.core.ConcordException;

/// Refuses data in a format that this release does not read.
public final class Formats {

    private static final String UPGRADE =
            "a newer release of Concord has written it; upgrade to that release or a later one";

    private Formats() {}

    /// Checks the version of a format.
    ///
    /// @param what the words before the version, such as "the snapshot has format"
    /// @throws ConcordException.Damaged if it is not between the other two; a `NewerFormat` if it
    ///   is above them
    public static void require(String what, int version, int oldest, int newest) {
        if (version < oldest || version > newest) {
            String message =
                    "%s %s; this version of Concord reads %s: %s"
                            .formatted(
                                    what,
                                    version,
                                    oldest == newest ? newest : oldest + " to " + newest,
                                    version > newest ? UPGRADE : "run a version that knows it");
            throw version > newest
                    ? new ConcordException.Damaged.NewerFormat(message)
                    : new ConcordException.Damaged(message);
        }
    }
}
