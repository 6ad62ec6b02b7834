package concord.reliability.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.reliability.check.Cells;
import concord.reliability.check.Cells.Ask;
import concord.reliability.check.Cells.Told;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// A request and its meaning in the model.
///
/// @param kind the label for the report
/// @param object the group of keys involved
/// @param request the message for the agent
/// @param ask the model's input
/// @param seen extracts the entries read from a response
record Call(
        String kind,
        String object,
        ObjectNode request,
        Ask ask,
        Function<JsonNode, Map<String, JsonNode>> seen) {

    static Call put(String key, String value) {
        ObjectNode request = Connection.request("put").put("key", key).put("value", value);
        return write("put", key, request, new Ask(Map.of(), Map.of(key, value), Set.of()));
    }

    static Call get(String object, String key) {
        ObjectNode request = Connection.request("get").put("key", key).put("consistency", "strong");
        return new Call(
                "get",
                object,
                request,
                new Ask(Map.of(), Map.of(), Set.of(key)),
                answer -> Map.of(key, answer));
    }

    static Call delete(String key) {
        ObjectNode request = Connection.request("delete").put("key", key);
        Map<String, String> present = Map.of(key, Cells.PRESENT);
        return write("delete", key, request, new Ask(present, Map.of(key, Cells.ABSENT), Set.of()));
    }

    /// A compare-and-set on the value.
    static Call casValue(String key, String expected, String value) {
        ObjectNode request =
                Connection.request("put")
                        .put("key", key)
                        .put("value", value)
                        .put("if_value", expected);
        return write("cas", key, request, cas(key, expected, value));
    }

    /// A compare-and-set on the revision, which identifies the expected value.
    static Call casRevision(String key, long revision, String expected, String value) {
        ObjectNode request =
                Connection.request("put")
                        .put("key", key)
                        .put("value", value)
                        .put("if_mod", revision);
        return write("cas", key, request, cas(key, expected, value));
    }

    private static Ask cas(String key, String expected, String value) {
        return new Ask(Map.of(key, expected), Map.of(key, value), Set.of());
    }

    private static Call write(String kind, String key, ObjectNode request, Ask ask) {
        return new Call(kind, key, request, ask, _ -> Map.of());
    }

    /// Sets keys, all or none.
    static Call bulk(String object, Map<String, String> writes) {
        ObjectNode request = Connection.request("bulk");
        puts(request.putArray("ops"), writes);
        return new Call(
                "bulk", object, request, new Ask(Map.of(), writes, Set.of()), _ -> Map.of());
    }

    /// Reads keys together.
    static Call readAll(String object, List<String> keys) {
        ObjectNode request = Connection.request("txn");
        request.putArray("when");
        gets(request.putArray("then"), keys);
        return new Call(
                "txn read",
                object,
                request,
                new Ask(Map.of(), Map.of(), Set.copyOf(keys)),
                answer -> entries(answer, keys));
    }

    /// Sets keys if the comparisons hold, and otherwise reads them all.
    static Call swapAll(
            String object,
            Map<String, String> compares,
            Map<String, String> writes,
            List<String> keys) {
        ObjectNode request = Connection.request("txn");
        ArrayNode when = request.putArray("when");
        compares.forEach((key, value) -> {
            ObjectNode compare = when.addObject().put("key", key);
            if (value.equals(Cells.ABSENT)) {
                compare.put("if_absent", true);
            } else {
                compare.put("if_value", value);
            }
        });
        puts(request.putArray("then"), writes);
        gets(request.putArray("else"), keys);
        return new Call(
                "txn",
                object,
                request,
                new Ask(compares, writes, Set.of()),
                answer -> answer.path("done").asBoolean() ? Map.of() : entries(answer, keys));
    }

    private static void puts(ArrayNode array, Map<String, String> writes) {
        writes.forEach((key, value) ->
                array.addObject().put("op", "put").put("key", key).put("value", value));
    }

    private static void gets(ArrayNode array, List<String> keys) {
        keys.forEach(key -> array.addObject().put("op", "get").put("key", key));
    }

    private static Map<String, JsonNode> entries(JsonNode answer, List<String> keys) {
        Map<String, JsonNode> entries = new HashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            entries.put(keys.get(i), answer.path("results").path(i));
        }
        return entries;
    }

    /// Converts a response to the model's output.
    Told told(JsonNode answer) {
        Map<String, String> values = new HashMap<>();
        seen.apply(answer)
                .forEach((key, entry) -> values.put(key, entry.path("value").asText(Cells.ABSENT)));
        return new Told(answer.path("done").asBoolean(true), values);
    }

    /// Returns the revisions of the entries in a response.
    Map<String, Long> revisions(JsonNode answer) {
        Map<String, Long> revisions = new HashMap<>();
        seen.apply(answer)
                .forEach((key, entry) -> {
                    if (entry.has("mod")) {
                        revisions.put(key, entry.path("mod").asLong());
                    }
                });
        return revisions;
    }

    /// The revision of the write that it acknowledges.
    long revision(JsonNode answer) {
        JsonNode own = answer.has("revision") ? answer : answer.path("results").path(0);
        return own.path("revision").asLong();
    }
}
