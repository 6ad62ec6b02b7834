package concord.core;

/// Enforces that a put or a delete has at most one condition.
final class SoleCondition {

    private SoleCondition() {}

    /// Returns the condition of a write after `next` is set. [Condition#ALWAYS] clears it.
    ///
    /// @throws ConcordException.InvalidRequest if `next` would silently replace a different
    ///   condition
    static Condition of(Condition given, Condition next) {
        boolean isForgotten =
                !given.equals(Condition.ALWAYS)
                        && !next.equals(Condition.ALWAYS)
                        && !given.equals(next);
        if (isForgotten) {
            throw new ConcordException.InvalidRequest(
                    "this write already has a condition, and a put or a delete can have only one;"
                            + " for several use"
                            + " Txn.when(key, condition).and(key, condition).then(write)");
        }
        return next;
    }

    /// Rejects a condition that is not about the written key alone.
    static void requireOneKey(Condition condition) {
        if (condition instanceof Condition.UpTo) {
            throw new ConcordException.InvalidRequest(
                    "the condition of a write covers a range; make it a compare of a transaction");
        }
    }
}
