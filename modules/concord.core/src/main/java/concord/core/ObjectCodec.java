package concord.core;

import com.fasterxml.jackson.databind.ObjectMapper;
import concord.core.value.Declared;
import concord.core.value.Utf8;
import java.io.IOException;
import java.lang.reflect.Type;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import org.jspecify.annotations.Nullable;

/// Converts application objects to and from JSON for [Store#objects].
public interface ObjectCodec {

    /// Serializes an object to UTF-8 JSON.
    ///
    /// @throws IOException if the object cannot be serialized
    byte[] write(Object object) throws IOException;

    /// Serializes an object that will be read as a type, which a generic container needs in order
    /// to write the type ids of its elements. By default, the type is ignored.
    ///
    /// @param type a class or a parameterized type; `Object` if none is declared
    /// @throws IOException if the object cannot be serialized
    /// @since 0.8.0
    default byte[] write(Object object, Type type) throws IOException {
        return write(object);
    }

    /// Deserializes an object.
    ///
    /// @param json the JSON, in UTF-8
    /// @param type a class or a parameterized type
    /// @throws IOException if the JSON does not match the type
    Object read(byte[] json, Type type) throws IOException;

    /// Whether objects of a class are meant to come back exactly. A put of such an object is
    /// refused if a field would change, other than one that is `transient` or that an annotation of
    /// Jackson leaves out or formats. By default none is, and a map checks only that its objects
    /// come back with their classes.
    ///
    /// @since 0.8.0
    default boolean isExact(Class<?> type) {
        return false;
    }

    /// Returns a codec backed by a Jackson 2 mapper. It is exact, but for times and for classes
    /// with a mix-in, where the mapper's rules apply.
    static ObjectCodec of(ObjectMapper mapper) {
        return new ObjectCodec() {
            @Override
            public byte[] write(Object object) throws IOException {
                return write(object, Object.class);
            }

            @Override
            public byte[] write(Object object, Type type) throws IOException {
                Object typed = type instanceof Class ? object : new Declared(object, type);
                // As text, because some versions of Jackson alter characters that they encode.
                return Utf8.of("the object", mapper.writeValueAsString(typed));
            }

            @Override
            public boolean isExact(Class<?> type) {
                return !(Temporal.class.isAssignableFrom(type)
                        || Date.class.isAssignableFrom(type)
                        || Calendar.class.isAssignableFrom(type)
                        || hasMixIn(type));
            }

            private boolean hasMixIn(@Nullable Class<?> type) {
                return type != null
                        && (mapper.findMixInClassFor(type) != null
                                || hasMixIn(type.getSuperclass()));
            }

            @Override
            public Object read(byte[] json, Type type) throws IOException {
                return mapper.readValue(json, mapper.constructType(type));
            }
        };
    }
}
