package concord.core;

import java.util.List;
import java.util.Optional;

/// One page of a [Range], read at a single revision.
///
/// @param entries the entries, in the order of the range
/// @param next the cursor to pass to [Range#after], which is the last key of this page; empty on
///   the last page
/// @param revision the revision that was read; pass it to [Range#at] to read further pages from the
///   same snapshot
public record Page(List<Entry> entries, Optional<Key> next, long revision) implements Result {

    /// Keeps a copy of the list.
    public Page {
        entries = List.copyOf(entries);
    }
}
