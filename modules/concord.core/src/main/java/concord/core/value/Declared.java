package concord.core.value;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import java.io.IOException;
import java.lang.reflect.Type;

/// Writes an object as Jackson writes a field of a generic type: the elements get the type ids of
/// their declared type, and all the fields of their own class. `ObjectMapper.writerFor` would leave
/// out the fields that the declared type lacks.
public record Declared(Object object, Type type) implements JsonSerializable {

    @Override
    public void serialize(JsonGenerator json, SerializerProvider provider) throws IOException {
        JavaType declared = provider.constructType(type);
        JavaType own = provider.constructSpecializedType(declared, object.getClass());
        provider.findTypedValueSerializer(own, true, null).serialize(object, json, provider);
    }

    @Override
    public void serializeWithType(
            JsonGenerator json, SerializerProvider provider, TypeSerializer ids)
            throws IOException {
        serialize(json, provider);
    }
}
