package concord.core.value;

import concord.core.ConcordException;
import concord.core.ObjectCodec;
import concord.core.Value;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Converts the objects of one declared type to values and back, without losing anything.
///
/// @param <T> the type
public final class Conversion<T> {

    private final ObjectCodec codec;
    private final Type type;
    private final Function<T, Value> serialize;
    private final Function<Value, T> read;

    /// Joins the two directions of a codec.
    ///
    /// @param serialize writes an object without a check
    public Conversion(
            ObjectCodec codec, Type type, Function<T, Value> serialize, Function<Value, T> read) {
        this.codec = codec;
        this.type = type;
        this.serialize = serialize;
        this.read = read;
    }

    /// The conversion of [Value#of] and [Value#as].
    public static <T> Conversion<T> of(Class<T> type) {
        return new Conversion<>(
                Binding.CODEC, type, StoredValue::serialized, value -> value.as(type));
    }

    /// Reads an object, which is null for JSON's `null`.
    ///
    /// @throws ConcordException.InvalidRequest if the value does not match the type
    public T read(Value value) {
        return read.apply(value);
    }

    /// Writes an object.
    ///
    /// @throws ConcordException.InvalidRequest if it is null, or would not come back as it is
    public Value write(T object) {
        return checked(object, serialize.apply(present(object)));
    }

    /// An object, and the value to store for it.
    public record Update<T>(T object, Value value) {}

    /// Changes the object in a value, and keeps the fields that its class does not know.
    ///
    /// @throws ConcordException.InvalidRequest as [#read] and [#write] do, or if a field would be
    ///   lost
    public Update<T> update(Optional<Value> stored, Function<Optional<T>, T> change) {
        Optional<T> old = stored.map(read);
        Optional<Value> known =
                old.map(serialize); // first, since the function may modify the object
        T object = present(change.apply(old));
        Value next = serialize.apply(object);
        if (known.isPresent()) {
            next =
                    UnknownFields.keep(
                            stored.orElseThrow(),
                            known.get(),
                            next,
                            it -> serialize.apply(read(it)));
        }
        return new Update<>(object, checked(object, next));
    }

    private T present(@Nullable T object) {
        if (object == null) {
            throw new ConcordException.InvalidRequest(
                    "the object is null; to remove a key, delete it");
        }
        return object;
    }

    private Value checked(T object, Value value) {
        RoundTrip.require(codec, object, StoredValue.of(value), type);
        return value;
    }
}
