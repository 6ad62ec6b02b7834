package concord.core;

/// The result of a [Touch].
///
/// @param outcome whether the key existed
/// @param revision the store's revision after it; unchanged if the key was absent
public record Touched(Outcome outcome, long revision) implements Mutation.Effect {

    /// Whether the key existed.
    public boolean existed() {
        return outcome == Outcome.DONE;
    }
}
