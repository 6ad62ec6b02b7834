package concord.core;

import java.util.Optional;

/// A write of one key. [Store#apply] executes it alone, a [Txn] together with other operations.
///
/// @param <R> its result
public sealed interface Mutation<R extends Mutation.Effect> extends Operation
        permits Put, Amend, Delete, Touch {

    /// The key that is written.
    Key key();

    /// The condition under which the write takes effect.
    default Condition condition() {
        return Condition.ALWAYS;
    }

    /// Whether the result includes the previous entry.
    default boolean returnsPrevious() {
        return false;
    }

    /// The result of a [Mutation].
    sealed interface Effect extends Result permits Written, Deleted, Touched {

        /// Whether the write took effect, or why it did not.
        Outcome outcome();

        /// The store's revision after the write; unchanged if it had no effect.
        long revision();

        /// The previous entry, if there was one and the write asked for it.
        default Optional<Entry> previous() {
            return Optional.empty();
        }
    }
}
