package concord.core;

import java.util.Optional;

/// The result of a [Put].
///
/// @param outcome whether it took effect; an unconditional put always does
/// @param revision the store's revision after it; unchanged if it had no effect
/// @param previous the previous entry, if there was one and it was requested
public record Written(Outcome outcome, long revision, Optional<Entry> previous)
        implements Mutation.Effect {

    /// Whether it took effect.
    public boolean done() {
        return outcome == Outcome.DONE;
    }
}
