package concord.core.value;

import concord.core.ConcordException;
import concord.core.Value;
import concord.jackson.JsonParser;
import concord.jackson.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// JSON as a tree of JDK types: `Map`, `List`, `String`, `BigDecimal`, `Boolean`, and
/// [StoredValue#NULL]. The state machine uses it, since a `JsonNode` is a class of the
/// application's Jackson.
public final class PlainJson {

    private PlainJson() {}

    /// Reads a JSON value. Its maps keep the order of their names.
    ///
    /// @throws ConcordException.InvalidRequest if the exponent of a number overflows an `int`
    public static Object read(Value json) {
        return Json.parse(StoredValue.of(json).array(), Object.class, PlainJson::read);
    }

    private static Object read(JsonParser in) throws IOException {
        return switch (in.currentToken()) {
            case START_OBJECT -> {
                Map<String, Object> object = new LinkedHashMap<>();
                while (in.nextToken() != JsonToken.END_OBJECT) {
                    String name = in.currentName();
                    in.nextToken();
                    object.put(name, read(in));
                }
                yield object;
            }
            case START_ARRAY -> {
                List<Object> array = new ArrayList<>();
                while (in.nextToken() != JsonToken.END_ARRAY) {
                    array.add(read(in));
                }
                yield array;
            }
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> in.getDecimalValue();
            case VALUE_STRING -> in.getText();
            case VALUE_NULL -> StoredValue.NULL;
            default -> in.getBooleanValue();
        };
    }

    /// Writes a tree, which may also contain integers and JSON [Value]s.
    ///
    /// @throws ConcordException.InvalidRequest if the result exceeds a limit of values
    public static Value write(Object tree) {
        StringBuilder out = new StringBuilder();
        write(tree, out);
        return Value.json(out.toString());
    }

    private static void write(Object tree, StringBuilder out) {
        String comma = "";
        switch (tree) {
            case Map<?, ?> object -> {
                out.append('{');
                for (Map.Entry<?, ?> field : object.entrySet()) {
                    write(field.getKey(), out.append(comma));
                    write(field.getValue(), out.append(':'));
                    comma = ",";
                }
                out.append('}');
            }
            case List<?> array -> {
                out.append('[');
                for (Object element : array) {
                    write(element, out.append(comma));
                    comma = ",";
                }
                out.append(']');
            }
            case String text -> out.append(StoredValue.json(Json.quote(text)));
            default -> out.append(tree);
        }
    }
}
