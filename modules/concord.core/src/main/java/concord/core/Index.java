package concord.core;

import concord.core.query.Pointer;
import concord.core.value.Utf8;

/// The definition of a secondary index on a field of JSON values. Indexes are part of the
/// replicated state.
///
/// If the field is an array, each element is indexed. Raw values, and values whose field is absent
/// or `null`, are not indexed.
///
/// @param name the name, 1 to 255 bytes of UTF-8
/// @param pointer the field as a JSON Pointer (RFC 6901), such as `/address/city`
/// @param unique whether indexed values must be unique across entries
public record Index(String name, String pointer, boolean unique) {

    /// The maximum length of a name, in UTF-8 bytes.
    public static final int NAME_MAX_BYTES = 255;

    /// Validates the name and the pointer.
    ///
    /// @throws ConcordException.InvalidRequest if either is invalid
    public Index {
        int length = Utf8.of("name of the index", name).length;
        if (length < 1 || length > NAME_MAX_BYTES) {
            throw new ConcordException.InvalidRequest(
                    "name of the index has "
                            + length
                            + " bytes; it must have 1 to "
                            + NAME_MAX_BYTES);
        }
        Pointer.check(pointer);
    }

    /// Returns the definition of a non-unique index.
    public static Index of(String name, String pointer) {
        return new Index(name, pointer, false);
    }

    /// Returns a copy that requires indexed values to be unique.
    public Index asUnique() {
        return new Index(name, pointer, true);
    }
}
