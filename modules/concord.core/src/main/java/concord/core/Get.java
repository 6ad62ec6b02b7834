package concord.core;

/// A read of one key within a transaction.
///
/// @param key the key
public record Get(Key key) implements Operation {

    /// Returns a read of `key`.
    public static Get of(Key key) {
        return new Get(key);
    }

    /// Returns a read of a string key.
    public static Get of(String key) {
        return of(Key.of(key));
    }
}
