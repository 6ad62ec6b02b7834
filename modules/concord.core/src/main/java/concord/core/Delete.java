package concord.core;

/// Deletes a key. Start with [#of]; each refinement returns a copy.
///
/// @param key the key
/// @param condition the condition under which the delete takes effect
/// @param returnsPrevious whether the result includes the previous entry
public record Delete(Key key, Condition condition, boolean returnsPrevious)
        implements Mutation<Deleted> {

    /// @throws ConcordException.InvalidRequest if the condition covers a range
    public Delete {
        SoleCondition.requireOneKey(condition);
    }

    /// Removes `key`.
    public static Delete of(Key key) {
        return new Delete(key, Condition.ALWAYS, false);
    }

    /// Removes `key`.
    public static Delete of(String key) {
        return of(Key.of(key));
    }

    /// A copy that takes effect only if the condition holds.
    ///
    /// @throws ConcordException.InvalidRequest if it already has a condition; use a [Txn] for
    ///   several
    public Delete when(Condition condition) {
        return new Delete(key, SoleCondition.of(this.condition, condition), returnsPrevious);
    }

    /// A copy whose result includes the previous entry.
    public Delete returningPrevious() {
        return new Delete(key, condition, true);
    }
}
