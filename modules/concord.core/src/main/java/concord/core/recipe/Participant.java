package concord.core.recipe;

import java.util.Optional;

/// An instance that takes part in an election or a group of partitions, in the background. It is
/// thread-safe.
///
/// To stop several at once, as in a shutdown, call [#leave] on each of them, and then [#close].
///
/// @since 0.9.0
public sealed interface Participant extends AutoCloseable permits Assignment, Candidacy {

    /// Returns why this instance stays out: the store refuses it, its work keeps failing or gets no
    /// thread, or its work ignores its interrupts. It returns by itself once the cause is gone. An
    /// outage of the store is not reported here.
    Optional<String> problem();

    /// Begins to leave, and returns at once. No work starts from now on, and the running work is
    /// asked to end.
    void leave();

    /// Returns whether it has left, and all its work has returned.
    boolean hasLeft();

    /// Leaves, and waits for that for a limited time, which counts from the first [#leave].
    @Override
    void close();
}
