package concord.core.machine;

/// The revisions that a store has skipped at its [FirstLock]. A read at one of them sees the
/// revision before the gap, and a watch passes them.
///
/// @param before the last revision before the gap
/// @param after the first revision after it, which changes no key
public record Gap(long before, long after) {

    /// No revision was skipped.
    public static final Gap NONE = new Gap(-1, 0);

    /// Whether a revision was skipped.
    public boolean contains(long revision) {
        return before < revision && revision < after;
    }

    /// The first revision above the given one that was not skipped.
    public long next(long revision) {
        return contains(revision + 1) ? after : revision + 1;
    }

    /// The given revision, or the last one before it that was not skipped.
    long atOrBefore(long revision) {
        return contains(revision) ? before : revision;
    }

    /// The number that a revision would have without the gap.
    public long place(long revision) {
        return revision >= after ? revision - skipped() : atOrBefore(revision);
    }

    /// The revision that has a [#place].
    long revisionAt(long place) {
        return place > before ? place + skipped() : place;
    }

    private long skipped() {
        return after - before - 1;
    }
}
