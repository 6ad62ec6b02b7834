package concord.core.request;

/// The result of a write that reports at most a count.
///
/// @param count the number of keys, indexes, tokens or roles affected
/// @param revision the store's revision after the write; 0 if unknown
public record Changed(long count, long revision) {

    /// A change without a count or a revision.
    public static final Changed DONE = new Changed(1, 0);

    /// Whether anything was affected.
    public boolean any() {
        return count > 0;
    }
}
