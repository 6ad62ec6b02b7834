package concord.core;

/// Deletes all keys of a range at one revision.
///
/// @param range the bounds of the keys
/// @param returnsPrevious whether the result includes the deleted entries
public record DeleteRange(Range range, boolean returnsPrevious) implements Operation {

    /// @throws ConcordException.InvalidRequest if the range has more than bounds
    public DeleteRange {
        if (!range.hasOnlyBounds()) {
            throw new ConcordException.InvalidRequest(
                    "range has more than bounds; a delete has no order, limit, cursor or revision");
        }
    }

    /// Deletes the keys of `range`.
    public static DeleteRange of(Range range) {
        return new DeleteRange(range, false);
    }

    /// A copy whose result includes the deleted entries.
    public DeleteRange returningPrevious() {
        return new DeleteRange(range, true);
    }
}
