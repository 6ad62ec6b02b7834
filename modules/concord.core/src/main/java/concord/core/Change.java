package concord.core;

import java.util.Optional;

/// A change to one key, as delivered by a [Watcher].
///
/// @param type the kind of change
/// @param key the key
/// @param entry the entry after the change; empty if the key was removed
/// @param previous the entry before the change; empty if the key was absent
public record Change(Type type, Key key, Optional<Entry> entry, Optional<Entry> previous) {

    /// The kind of a change. A [Touch] does not alter content and is not reported.
    public enum Type {
        /// The key was written.
        PUT,
        /// The key was deleted, or its lease was revoked.
        DELETE,
        /// The key's TTL or lease expired.
        EXPIRE
    }
}
