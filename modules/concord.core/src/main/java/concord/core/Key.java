package concord.core;

import concord.core.value.StoredKey;
import java.util.Optional;

/// An immutable key of 1 to [#MAX_BYTES] bytes, ordered lexicographically as unsigned bytes.
/// Strings are encoded as UTF-8; the limit applies to bytes, not characters.
public sealed interface Key extends Comparable<Key> permits StoredKey {

    /// The maximum length of a key, in bytes.
    int MAX_BYTES = 1024;

    /// Returns the key for the UTF-8 encoding of a string.
    ///
    /// @throws ConcordException.InvalidKey if it is empty, too long or has an unpaired surrogate
    static Key of(String text) {
        return StoredKey.of(text);
    }

    /// Returns a key with a copy of the given bytes.
    ///
    /// @throws ConcordException.InvalidKey if the array is empty or too long
    static Key of(byte[] bytes) {
        return StoredKey.of(bytes.clone());
    }

    /// Returns the length in bytes.
    int length();

    /// Returns a copy of the bytes.
    byte[] bytes();

    /// Returns whether the key starts with the given bytes.
    boolean startsWith(byte[] prefix);

    /// Returns the key as a string, or empty if it is not valid UTF-8.
    Optional<String> text();
}
