package concord.core.query;

import concord.core.ConcordException;
import java.util.function.Supplier;

/// The result of a test in three-valued logic, as in SQL. A request is refused only if an unknown
/// order decides it, so an index, which skips documents that cannot match, changes no answer.
public enum Verdict {
    NO,
    UNKNOWN,
    YES;

    /// The cause of the refusal, by which the state machine tells it from a bug.
    public static final class UnknownOrder extends Exception {
        private static final long serialVersionUID = 1L;
    }

    static Verdict of(boolean holds) {
        return holds ? YES : NO;
    }

    Verdict and(Verdict other) {
        return compareTo(other) <= 0 ? this : other;
    }

    Verdict not() {
        return this == UNKNOWN ? this : of(this == NO);
    }

    /// Returns whether the test holds.
    ///
    /// @param subject names the stored value
    /// @throws ConcordException.InvalidRequest if that is unknown
    public boolean holds(Supplier<String> subject) {
        if (this == UNKNOWN) {
            throw new ConcordException.InvalidRequest(
                    subject.get()
                            + " cannot be ordered against the time in the request: only one of them"
                            + " has an offset or a time of day, the length of a month would decide,"
                            + " or the stored text is no such time in ISO 8601. Compare with a time of"
                            + " the stored kind, or exclude this value with another filter",
                    new UnknownOrder());
        }
        return this == YES;
    }
}
