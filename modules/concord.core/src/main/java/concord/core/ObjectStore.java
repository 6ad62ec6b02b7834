package concord.core;

import com.fasterxml.jackson.core.type.TypeReference;
import concord.core.value.Conversion;
import concord.core.value.RoundTrip;
import concord.core.value.StoredValue;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.function.Function;

/// A view of a store that reads and writes objects with a custom codec, such as the application's
/// own mapper.
///
/// ```java
/// record Order(String item, int count) {}
/// ObjectStore objects = store.objects(ObjectCodec.of(new ObjectMapper()));
/// objects.put("orders", List.of(new Order("tea", 2)));
/// List<Order> all = objects.get("orders", new TypeReference<List<Order>>() {}).orElseThrow();
/// ```
public final class ObjectStore {

    private final Store store;
    private final ObjectCodec codec;

    ObjectStore(Store store, ObjectCodec codec) {
        this.store = store;
        this.codec = codec;
    }

    /// Stores an object under a key.
    ///
    /// @throws ConcordException.InvalidRequest if the codec cannot serialize it, or would not read
    ///   it back as it is
    public Written put(String key, Object object) {
        return store.put(key, value(object));
    }

    /// Returns the object stored under a key, or empty if the key is absent.
    ///
    /// @throws ConcordException.InvalidRequest if the value does not match the type
    public <T> Optional<T> get(String key, Class<T> type) {
        return store.get(key).map(entry -> object(entry.value(), type));
    }

    /// Like [#get(String, Class)], for a generic type such as a list of records.
    ///
    /// @throws ConcordException.InvalidRequest if the value does not match the type
    public <T> Optional<T> get(String key, TypeReference<T> type) {
        return store.get(key).map(entry -> object(entry.value(), type));
    }

    /// Like [Store#getVersioned], with this codec.
    ///
    /// @since 0.2.0
    public <T> Optional<Versioned<T>> getVersioned(String key, Class<T> type) {
        return map("", type).getVersioned(key);
    }

    /// Like [Store#update], with this codec.
    ///
    /// @since 0.2.0
    public <T> T update(String key, Class<T> type, Function<Optional<T>, T> change) {
        return map("", type).update(key, change);
    }

    /// Returns a map view of the entries under a prefix.
    public <T> PrefixMap<T> map(String prefix, Class<T> type) {
        return map(prefix, type, value -> object(value, type));
    }

    /// Like [#map(String, Class)], for a generic type.
    public <T> PrefixMap<T> map(String prefix, TypeReference<T> type) {
        return map(prefix, type.getType(), value -> object(value, type));
    }

    private <T> PrefixMap<T> map(String prefix, Type type, Function<Value, T> read) {
        return new PrefixMap<>(
                store, prefix, new Conversion<>(codec, type, it -> serialized(it, type), read));
    }

    /// Serializes an object, for use in requests with a condition or a TTL.
    ///
    /// @throws ConcordException.InvalidRequest if the codec cannot serialize it, or would not read
    ///   it back as it is
    public Value value(Object object) {
        Value value = serialized(object, Object.class);
        RoundTrip.require(codec, object, StoredValue.of(value), Object.class);
        return value;
    }

    private Value serialized(Object object, Type type) {
        try {
            return Value.json(codec.write(object, type));
        } catch (IOException e) {
            throw new ConcordException.InvalidRequest(
                    "cannot write " + object.getClass().getTypeName() + " as JSON: " + e, e);
        }
    }

    /// Deserializes a value.
    ///
    /// @throws ConcordException.InvalidRequest if the value does not match the type
    public <T> T object(Value value, Class<T> type) {
        return type.cast(read(value, type));
    }

    /// Deserializes a value to a generic type.
    ///
    /// @throws ConcordException.InvalidRequest if the value does not match the type
    @SuppressWarnings("unchecked") // the codec returns the referenced type
    public <T> T object(Value value, TypeReference<T> type) {
        return (T) read(value, type.getType());
    }

    private Object read(Value value, Type type) {
        if (!value.isJson()) {
            throw new ConcordException.InvalidRequest("the value is raw bytes, not JSON");
        }
        try {
            return codec.read(value.bytes(), type);
        } catch (IOException e) {
            throw new ConcordException.InvalidRequest(
                    "the value does not fit " + type.getTypeName() + ": " + e.getMessage(), e);
        }
    }
}
