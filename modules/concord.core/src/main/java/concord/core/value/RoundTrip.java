package concord.core.value;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import concord.core.ConcordException;
import concord.core.ObjectCodec;
import concord.core.Value;
import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Type;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads an object back before it is stored, and refuses it if the copy differs.
///
/// No look at a class could decide that: a getter, a setter or a constructor can change a value,
/// and a field can hold a subclass.
public final class RoundTrip {

    private final ObjectCodec codec;

    /// The classes that are known to be written alike on their own and where no type is declared.
    private final Set<Class<?>> selfContained = new HashSet<>();

    private RoundTrip(ObjectCodec codec) {
        this.codec = codec;
    }

    /// Checks that JSON is read as the object that it was written for.
    ///
    /// @param type the type that it will be read as, or `Object` if that is not known
    /// @throws ConcordException.InvalidRequest if it is not
    public static void require(
            ObjectCodec codec, @Nullable Object object, StoredValue value, Type type) {
        if (object == null || isVerbatim(object)) {
            return;
        }
        RoundTrip trip = new RoundTrip(codec);
        byte[] json = value.array();
        Difference found =
                type == Object.class ? trip.asItself(object, json) : trip.as(type, object, json);
        if (found != null) {
            throw new ConcordException.InvalidRequest(
                    "cannot store " + object.getClass().getTypeName() + ": " + found);
        }
    }

    /// Whether an object is its own JSON, raw bytes, or a time, whose text has all of it.
    private static boolean isVerbatim(Object object) {
        return object instanceof String
                || object instanceof Value
                || object instanceof byte[]
                || object instanceof Boolean
                || object.getClass() == Date.class
                || (object instanceof Temporal
                        && object.getClass().getPackageName().equals("java.time"))
                || (object instanceof Number && StoredField.isJdk(object.getClass()))
                || object instanceof JsonNode;
    }

    /// Checks an object that has no declared type.
    private @Nullable Difference asItself(Object object, byte[] json) {
        // An entry cannot be read without the types of its key and value.
        if (isVerbatim(object) || object instanceof Map.Entry || !isExact(object.getClass())) {
            return null;
        }
        if (isContainer(object) && StoredField.isJdk(object.getClass())) {
            boolean isReadAsArray = object instanceof Collection<?> all && isReadAsArray(all, json);
            return isReadAsArray ? null : as(Object.class, object, json);
        }
        try {
            return compare(object, codec.read(json, object.getClass()));
        } catch (IOException | RuntimeException e) {
            return supertypes(object).anyMatch(it -> as(it, object, json) == null)
                    ? null
                    : unreadable(e);
        }
    }

    private static boolean isContainer(Object object) {
        return object instanceof Collection || object instanceof Map;
    }

    /// Reading all elements at once takes half the time of reading each on its own.
    private boolean isReadAsArray(Collection<?> all, byte[] json) {
        Class<?> common = null;
        for (Object element : all) {
            if (element == null
                    || isContainer(element)
                    || (common != null && common != element.getClass())) {
                return false;
            }
            common = element.getClass();
        }
        return common != null && as(common.arrayType(), all.toArray(), json) == null;
    }

    /// An object of a hidden or generated class is read as a type that it implements.
    private static Stream<Class<?>> supertypes(Object object) {
        List<Class<?>> types = new ArrayList<>();
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            types.addAll(List.of(type.getInterfaces()));
            types.add(type);
        }
        return types.stream()
                .filter(it -> it != object.getClass() && it != Serializable.class)
                .filter(it -> it != Object.class || isContainer(object));
    }

    private @Nullable Difference as(Type type, Object object, byte[] json) {
        try {
            return compare(object, codec.read(json, type));
        } catch (IOException | RuntimeException e) {

            return unreadable(e);
        }
    }

    private @Nullable Difference compare(Object object, Object copy) throws IOException {
        if (new Comparer(this).compare(object, copy) == null) {
            return null;
        }
        codec.write(copy); // its getters fill the caches that they have filled in the object
        return new Comparer(this).compare(object, copy);
    }

    private static Difference unreadable(Exception e) {
        if (!(e instanceof JsonMappingException mapping)) {
            return new Difference("could not be read back: " + e.getMessage());
        }
        Difference found =
                new Difference("could not be read back: " + mapping.getOriginalMessage());
        for (JsonMappingException.Reference step : mapping.getPath().reversed()) {
            String name = step.getFieldName();
            found = found.below(name == null ? "[" + step.getIndex() + "]" : "." + name);
        }
        return found;
    }

    boolean isExact(Class<?> type) {
        return codec.isExact(type);
    }

    /// Only the reader knows the type of what an untyped container holds. It is enough that such an
    /// object comes back if it is asked for by its class.
    ///
    /// @param plain the map, list or scalar that has come back for it, if that is known
    @Nullable Difference apart(Object put, @Nullable Object plain) {
        if (put instanceof Object[] all && plain instanceof List<?> copy) {
            return new Comparer(this).compare(Arrays.asList(all), copy);
        }
        if (put instanceof Optional<?> optional && plain != null) {
            return new Comparer(this).compare(optional.orElse(null), plain);
        }
        try {
            byte[] own = codec.write(put);
            if (plain != null && !isSelfContained(put.getClass(), own, plain)) {
                return new Difference(
                        "is a %s, which could not be read back where no type is declared. Put it in an array, a record or a map with a type"
                                .formatted(put.getClass().getTypeName()));
            }
            return asItself(put, own);
        } catch (IOException e) {
            return unreadable(e);
        }
    }

    /// An untyped container omits the type id of an element, and writes any key as its text.
    private boolean isSelfContained(Class<?> type, byte[] own, Object plain) throws IOException {
        if (selfContained.contains(type)) {
            return true;
        }
        Object alone = codec.read(own, Object.class);
        boolean isAlike =
                plain instanceof Map<?, ?> fields
                        ? alone instanceof Map<?, ?> same && same.keySet().equals(fields.keySet())
                        : String.valueOf(alone).equals(plain.toString());
        return isAlike && selfContained.add(type);
    }
}
