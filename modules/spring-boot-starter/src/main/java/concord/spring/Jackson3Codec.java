package concord.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import concord.core.ObjectCodec;
import java.io.IOException;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Date;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.jsontype.TypeSerializer;

/// Converts objects with a Jackson 3 mapper, such as the one that Spring Boot configures.
///
/// @since 0.2.0
public final class Jackson3Codec implements ObjectCodec {

    private final ObjectMapper mapper;

    /// Creates a codec for [concord.core.Store#objects].
    public Jackson3Codec(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    @Override
    public byte[] write(Object object) throws IOException {
        return write(object, Object.class);
    }

    @Override
    public byte[] write(Object object, Type type) throws IOException {
        try {
            // As text, because some versions of Jackson alter characters that they encode.
            String json =
                    mapper.writeValueAsString(
                            type instanceof Class ? object : new Declared(object, type));
            ByteBuffer utf8 = UTF_8.newEncoder().encode(CharBuffer.wrap(json));
            byte[] bytes = new byte[utf8.remaining()];
            utf8.get(bytes);
            return bytes;
        } catch (JacksonException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /// Writes an object like a field of a generic type, whose elements get their type ids.
    private record Declared(Object object, Type type) implements JacksonSerializable {

        @Override
        public void serialize(JsonGenerator json, SerializationContext context) {
            JavaType own =
                    context.constructSpecializedType(
                            context.constructType(type), object.getClass());
            context.findTypedValueSerializer(own, true).serialize(object, json, context);
        }

        @Override
        public void serializeWithType(
                JsonGenerator json, SerializationContext context, TypeSerializer ids) {
            serialize(json, context);
        }
    }

    /// Returns true, but for times and for classes with a mix-in, where the mapper's rules apply.
    @Override
    public boolean isExact(Class<?> type) {
        return !(Temporal.class.isAssignableFrom(type)
                || Date.class.isAssignableFrom(type)
                || Calendar.class.isAssignableFrom(type)
                || hasMixIn(type));
    }

    private boolean hasMixIn(@Nullable Class<?> type) {
        return type != null
                && (mapper.serializationConfig().findMixInClassFor(type) != null
                        || hasMixIn(type.getSuperclass()));
    }

    @Override
    public Object read(byte[] json, Type type) throws IOException {
        try {
            return mapper.readValue(json, mapper.constructType(type));
        } catch (JacksonException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
