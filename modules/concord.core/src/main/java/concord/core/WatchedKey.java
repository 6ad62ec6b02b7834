package concord.core;

import java.util.Optional;
import java.util.function.Consumer;

/// A local copy of one key that a watch keeps up to date, from [Store#watched]. It follows the
/// rules of a [WatchedMap], and is thread-safe.
///
/// ```java
/// try (WatchedKey<Boolean> paused = store.watched("relay/paused", Boolean.class)) {
///     boolean isPaused = paused.get().orElse(false);
/// }
/// ```
///
/// @param <T> the value type
/// @since 0.8.0
public final class WatchedKey<T> implements AutoCloseable {

    /// It has at most the empty name.
    private final WatchedMap<T> map;

    WatchedKey(WatchedMap<T> map) {
        this.map = map;
    }

    /// Returns the stored object, or empty if the key is absent.
    public Optional<T> get() {
        return map.get("");
    }

    /// Registers a listener for subsequent changes, as [WatchedMap#onChange] does.
    public void onChange(Consumer<Optional<T>> listener) {
        map.onChange((name, object) -> listener.accept(object));
    }

    /// Returns why the copy may be stale, or empty while it is current.
    ///
    /// @since 0.9.0
    public Optional<String> problem() {
        return map.problem();
    }

    /// Stops receiving updates. The last state remains readable.
    @Override
    public void close() {
        map.close();
    }
}
