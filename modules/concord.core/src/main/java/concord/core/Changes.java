package concord.core;

import java.time.Instant;
import java.util.List;

/// The changes of one revision that match a watch.
///
/// @param revision the revision; pass `revision + 1` to [Watch#from] to resume without gaps or
///   duplicates
/// @param time the log time of the revision
/// @param changes the changes, at most one per key
public record Changes(long revision, Instant time, List<Change> changes) {

    /// Keeps a copy of the list.
    public Changes {
        changes = List.copyOf(changes);
    }
}
