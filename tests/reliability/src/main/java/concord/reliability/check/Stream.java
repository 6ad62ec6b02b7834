package concord.reliability.check;

import java.util.List;
import java.util.Map;

/// The events that one watcher received, in order.
///
/// @param name the watcher
/// @param steps one per revision
/// @param faults the violations noticed while receiving
/// @param isCompacted whether it ended early, told that its next revision was compacted
public record Stream(String name, List<Step> steps, List<String> faults, boolean isCompacted) {

    /// The changes of one revision.
    ///
    /// @param revision the revision
    /// @param heard the time of receipt
    /// @param changes the changes by key
    public record Step(long revision, long heard, Map<String, Change> changes) {

        /// Keeps a copy.
        public Step {
            changes = Map.copyOf(changes);
        }
    }

    /// A change to a key.
    ///
    /// @param type PUT, DELETE or EXPIRE
    /// @param value its new value, or [Cells#ABSENT]
    public record Change(String type, String value) {}

    /// Keeps copies.
    public Stream {
        steps = List.copyOf(steps);
        faults = List.copyOf(faults);
    }

    /// Returns the revision up to which it must be complete, if the watches ran until `end`.
    long completeTo(long end) {
        if (!isCompacted) {
            return end;
        }
        return steps.isEmpty() ? 0 : Math.min(end, steps.getLast().revision());
    }
}
