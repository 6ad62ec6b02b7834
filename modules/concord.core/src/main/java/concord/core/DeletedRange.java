package concord.core;

import java.util.List;

/// The result of a [DeleteRange].
///
/// @param count the number of deleted keys
/// @param revision the store's revision after the delete; unchanged if the range was empty
/// @param previous the deleted entries in key order, if they were asked for
public record DeletedRange(long count, long revision, List<Entry> previous) implements Result {

    /// Keeps a copy of the list.
    public DeletedRange {
        previous = List.copyOf(previous);
    }
}
