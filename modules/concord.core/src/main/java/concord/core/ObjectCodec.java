package concord.core;

import com.fasterxml.jackson.databind.ObjectMapper;
import concord.core.value.Utf8;
import java.io.IOException;
import java.lang.reflect.Type;

/// Converts application objects to and from JSON for [Store#objects].
public interface ObjectCodec {

    /// Serializes an object to UTF-8 JSON.
    ///
    /// @throws IOException if the object cannot be serialized
    byte[] write(Object object) throws IOException;

    /// Deserializes an object.
    ///
    /// @param json the JSON, in UTF-8
    /// @param type a class or a parameterized type
    /// @throws IOException if the JSON does not match the type
    Object read(byte[] json, Type type) throws IOException;

    /// Returns a codec backed by a Jackson 2 mapper.
    static ObjectCodec of(ObjectMapper mapper) {
        return new ObjectCodec() {
            @Override
            public byte[] write(Object object) throws IOException {
                // As text, because some versions of Jackson alter characters that they encode.
                return Utf8.of("the object", mapper.writeValueAsString(object));
            }

            @Override
            public Object read(byte[] json, Type type) throws IOException {
                return mapper.readValue(json, mapper.constructType(type));
            }
        };
    }
}
