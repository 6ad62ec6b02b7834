package concord.core.recipe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import concord.core.ConcordException;
import concord.core.Value;
import concord.core.value.Json;
import concord.jackson.JsonParser;
import concord.jackson.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The immutable content of a [LiveConfig]'s prefixes at one revision.
///
/// A name is a key without its prefix. Later prefixes override earlier ones: objects are merged
/// field by field, and anything else is replaced. A raw value, as etcd's clients write, counts as
/// JSON if it parses, and otherwise as a string.
///
/// @since 0.2.0
public final class ConfigValues {

    static final ConfigValues NONE = new ConfigValues(List.of());

    /// The value of one key.
    ///
    /// @param prefix the prefix under which the key was found
    /// @param name the rest of the key
    /// @param value its value, as JSON
    /// @param revision the revision that wrote it
    /// @since 0.3.0
    public record Named(String prefix, String name, Value value, long revision) {

        /// Returns the whole key.
        public String key() {
            return prefix + name;
        }
    }

    /// From the lowest precedence to the highest.
    private final List<Named> all;

    /// Combines keys, which are given from the lowest precedence to the highest.
    ///
    /// @since 0.3.0
    public ConfigValues(List<Named> all) {
        this.all = List.copyOf(all);
    }

    /// Returns the keys, from the lowest precedence to the highest.
    ///
    /// @since 0.3.0
    public List<Named> keys() {
        return all;
    }

    /// Returns the JSON value of each name, from the last prefix that has it.
    public Map<String, Value> values() {
        Map<String, Value> values = new LinkedHashMap<>();
        all.forEach(it -> values.put(it.name(), it.value()));
        return Collections.unmodifiableMap(values);
    }

    /// Converts all values to one object, with a field for each name. A `/` in a name descends into
    /// a nested object.
    ///
    /// @throws ConcordException.InvalidRequest if the values do not fit the type
    public <T> T as(Class<T> type) {
        ObjectNode root = JsonNodeFactory.instance.objectNode();
        for (Named named : all) {
            JsonNode nested = named.value().json();
            if (nested.isNumber()) { // keeps its spelling, in case the field is a string
                nested = root.rawValueNode(new RawValue(new String(named.value().bytes(), UTF_8)));
            }
            for (String field : List.of(named.name().split("/", -1)).reversed()) {
                nested = root.objectNode().set(field, nested);
            }
            merge(root, nested);
        }
        return Value.json(root).as(type);
    }

    private static void merge(ObjectNode into, JsonNode from) {
        for (Map.Entry<String, JsonNode> field : from.properties()) {
            if (into.get(field.getKey()) instanceof ObjectNode inner
                    && field.getValue().isObject()) {
                merge(inner, field.getValue());
            } else {
                into.set(field.getKey(), field.getValue());
            }
        }
    }

    /// Returns all values as flat properties, from the lowest precedence to the highest. A `/` in a
    /// name becomes a dot, fields and elements become `name.field` and `name[0]`, and `null` is
    /// absent.
    public Map<String, String> properties() {
        Map<String, String> properties = new LinkedHashMap<>();
        Set<String> lists = new HashSet<>();
        for (Named named : all) {
            // Parsed as a stream, because a tree would change the spelling of a number, and a text
            // such as the commit id 123e45 parses as a number.
            try (JsonParser json = Json.reader(named.value().bytes())) {
                flatten(named.name().replace('/', '.'), json, properties, lists);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return Collections.unmodifiableMap(properties);
    }

    /// @param lists the names that hold an array so far, which a later value replaces whole
    private static void flatten(
            String name, JsonParser json, Map<String, String> into, Set<String> lists)
            throws IOException {
        if (json.isExpectedStartObjectToken()) {
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String field = json.currentName();
                json.nextToken();
                flatten(name.isEmpty() ? field : name + "." + field, json, into, lists);
            }
            return;
        }
        into.remove(name);
        if (lists.remove(name)) {
            into.keySet().removeIf(it -> it.startsWith(name + "["));
        }
        if (json.isExpectedStartArrayToken()) {
            lists.add(name);
            into.put(name, ""); // an empty list, as in Spring's YAML
            for (int i = 0; json.nextToken() != JsonToken.END_ARRAY; i++) {
                into.remove(name);
                flatten(name + "[" + i + "]", json, into, lists);
            }
        } else if (!json.hasToken(JsonToken.VALUE_NULL)) {
            into.put(name, json.getText());
        }
    }
}
