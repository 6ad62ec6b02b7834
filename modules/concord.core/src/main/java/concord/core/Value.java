package concord.core;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.value.Json;
import concord.core.value.StoredValue;
import java.nio.ByteBuffer;
import java.util.Optional;

/// An immutable stored value: any JSON value, including `null`, or raw bytes.
///
/// ```java
/// record Order(String item, int count) {}
/// Value value = Value.of(new Order("tea", 2));
/// Order order = value.as(Order.class);
/// Value same = Value.json("{\"item\": \"tea\", \"count\": 2}");
/// ```
///
/// A conversion that fails throws [ConcordException.InvalidRequest]. In a module, the package of a
/// converted class must be open to `com.fasterxml.jackson.databind`.
///
/// JSON is stored as the original text without white space, so numbers lose no precision.
///
/// Two values are equal if they have the same kind and the same bytes; `1` does not equal `1.0`.
public sealed interface Value permits StoredValue {

    /// Parses a JSON value from a string.
    ///
    /// @throws ConcordException.InvalidRequest if the input is not exactly one JSON value
    static Value json(String text) {
        return StoredValue.json(Json.minify(text));
    }

    /// Parses a JSON value from UTF-8 bytes.
    ///
    /// @throws ConcordException.InvalidRequest if the input is not exactly one JSON value
    static Value json(byte[] utf8) {
        return json(utf8, 0, utf8.length);
    }

    /// Parses a JSON value from a slice of UTF-8 bytes.
    ///
    /// @param from the offset of the slice
    /// @param length its length in bytes
    /// @throws ConcordException.InvalidRequest if the slice is not exactly one JSON value
    static Value json(byte[] utf8, int from, int length) {
        return StoredValue.json(Json.minify(utf8, from, length));
    }

    /// Returns the value for a JSON tree.
    static Value json(JsonNode tree) {
        return StoredValue.serialized(tree);
    }

    /// Converts an object to a value. A `Value` is returned unchanged and a `byte[]` becomes a raw
    /// value. Jackson serializes anything else, such as a record, POJO, collection, string or
    /// number, to JSON. Times and durations become strings such as `2026-12-24T18:00:00Z` and
    /// `PT15M`. A record's package must be open to `com.fasterxml.jackson.databind`.
    ///
    /// @throws ConcordException.InvalidRequest if Jackson cannot serialize the object, or would not
    ///   read it back as it is; the message names the field
    static Value of(Object object) {
        return StoredValue.converted(object);
    }

    /// Returns a raw value with a copy of the given bytes.
    static Value raw(byte[] bytes) {
        return StoredValue.raw(bytes.clone());
    }

    /// Returns whether this value is JSON rather than raw bytes.
    boolean isJson();

    /// Returns the length of the raw bytes, or of the minified JSON in UTF-8.
    int length();

    /// Returns a copy of the bytes.
    byte[] bytes();

    /// Returns a read-only view of the bytes.
    ByteBuffer buffer();

    /// Returns a raw value as text, if it is UTF-8 with no control characters but tabs and line
    /// ends. Empty for other bytes and for a JSON value.
    ///
    /// @since 0.2.0
    Optional<String> rawText();

    /// Returns the JSON as a tree.
    ///
    /// @throws ConcordException.InvalidRequest if the value is raw bytes
    JsonNode json();

    /// Converts this value to the given type; the inverse of [#of]. Unknown properties are ignored,
    /// so an older version of an application can read values written by a newer one.
    ///
    /// @throws ConcordException.InvalidRequest if the value does not match the type
    <T> T as(Class<T> type);
}
