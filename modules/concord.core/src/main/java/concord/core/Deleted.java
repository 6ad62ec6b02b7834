package concord.core;

import java.util.Optional;

/// The result of a [Delete].
///
/// @param outcome whether the key existed and the condition held
/// @param revision the store's revision after it; unchanged if nothing was deleted
/// @param previous the previous entry, if there was one and it was requested
public record Deleted(Outcome outcome, long revision, Optional<Entry> previous)
        implements Mutation.Effect {

    /// Whether the key existed and was deleted.
    public boolean existed() {
        return outcome == Outcome.DONE;
    }
}
