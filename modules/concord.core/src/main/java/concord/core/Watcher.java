package concord.core;

import java.time.Duration;
import java.util.Optional;

/// An active watch, which delivers changes in revision order without gaps or duplicates.
///
/// ```java
/// Page page = store.list(Range.prefix("orders/"));
/// try (Watcher watcher = store.watch(Watch.prefix("orders/").from(page.revision() + 1))) {
///     while (true) {
///         watcher.next().changes().forEach(change -> System.out.println(change.key()));
///     }
/// }
/// ```
///
/// [#next()] blocks without a limit. The watch of an embedded store ends with
/// [ConcordException.Unavailable] once its member has had no leader for `limits.operation-timeout`,
/// unless its level is [Consistency#EVENTUAL]. Resume it after [#passed]. The watch of a client
/// resumes by itself, and has a [#problem] until then.
///
/// Only one thread at a time may wait for changes; any thread may close the watcher.
///
/// A watcher reads from the store's history on demand, so a slow consumer neither accumulates a
/// buffer nor delays writes. If it falls behind the retained history, it ends with
/// [ConcordException.Compacted], which reports the revision to restart from.
public interface Watcher extends AutoCloseable {

    /// Waits for the next revision with a matching change.
    ///
    /// @throws ConcordException.Compacted if that revision has been compacted
    /// @throws ConcordException.Unavailable if the member is cut off, the watcher or the store is
    ///   closed, or the thread is interrupted
    Changes next();

    /// Like [#next()], but returns empty if no change arrives within the given timeout.
    ///
    /// @throws ConcordException.Compacted if the next revision has been compacted
    /// @throws ConcordException.Unavailable if the member is cut off, the watcher or the store is
    ///   closed, or the thread is interrupted
    Optional<Changes> poll(Duration timeout);

    /// Returns the revision up to which all matching changes have been delivered. A watch that
    /// starts after it misses nothing. It also advances past revisions without a match, so a saved
    /// position does not fall behind the history. Call this from the consuming thread.
    long passed();

    /// Returns why this watch receives no changes, while a client looks for a server at which to
    /// resume it. Call this from the consuming thread.
    ///
    /// @since 0.8.0
    default Optional<String> problem() {
        return Optional.empty();
    }

    /// Closes the watch and wakes any waiting thread.
    @Override
    void close();
}
