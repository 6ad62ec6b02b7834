package concord.core;

/// The outcome of a write. All outcomes are expected results rather than failures.
public enum Outcome {
    /// The write took effect.
    DONE,
    /// The write requires an existing key, but the key was absent or expired.
    NOT_FOUND,
    /// The key exists, but the condition does not hold.
    CONDITION_FAILED
}
