package concord.system.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/// Describes the HTTP and gRPC APIs as one line for each fact that a client may rely on.
final class WireApi {

    private final Set<String> lines = new TreeSet<>();

    private WireApi() {}

    /// The routes of an OpenAPI document, their parameters, and the fields of their bodies.
    static Set<String> of(JsonNode document) {
        WireApi api = new WireApi();
        for (var path : document.path("paths").properties()) {
            for (var method : path.getValue().properties()) {
                if (method.getValue().has("responses")) {
                    String route = path.getKey() + " " + method.getKey().toUpperCase(Locale.ROOT);
                    api.route(route, method.getValue(), document);
                }
            }
        }
        document.path("servers").forEach(it -> api.lines.add("base " + it.path("url").asText()));
        document.at("/components/schemas")
                .forEachEntry((name, it) -> api.schema("schema " + name, it));
        return api.lines;
    }

    /// The methods, messages and enums of a proto file, with their numbers.
    static Set<String> of(FileDescriptor file) {
        WireApi api = new WireApi();
        file.getServices().forEach(service -> service.getMethods().forEach(api::method));
        file.getMessageTypes().forEach(api::message);
        file.getEnumTypes().forEach(api::constants);
        return api.lines;
    }

    private void route(String route, JsonNode operation, JsonNode document) {
        lines.add(route);
        for (JsonNode given : operation.path("parameters")) {
            JsonNode parameter =
                    given.has("$ref")
                            ? document.at(given.path("$ref").asText().substring(1))
                            : given;
            String name = parameter.path("in").asText() + " " + parameter.path("name").asText();
            schema(route + " " + name, parameter.path("schema"));
        }
        body(route + " takes", operation.path("requestBody"));
        operation.path("responses").forEachEntry((status, it) -> body(route + " " + status, it));
    }

    private void body(String name, JsonNode body) {
        body.path("content")
                .forEachEntry((type, it) -> schema(name + " " + type, it.path("schema")));
    }

    private void schema(String name, JsonNode schema) {
        JsonNode type = schema.has("$ref") ? schema.path("$ref") : schema.path("type");
        String text = type.toString().replaceAll("\"|#/components/schemas/", "");
        lines.add(text.isEmpty() ? name : name + ": " + text);
        schema.path("enum").forEach(value -> lines.add(name + " = " + value.asText()));
        schema.path("properties").forEachEntry((field, it) -> schema(name + " ." + field, it));
        schema.optional("items").ifPresent(items -> schema(name + "[]", items));
        for (String combination : Set.of("allOf", "anyOf", "oneOf")) {
            schema.path(combination).forEach(part -> schema(name, part));
        }
    }

    private void method(MethodDescriptor method) {
        lines.add(
                "%s(%s%s): %s%s"
                        .formatted(
                                method.getFullName(),
                                method.isClientStreaming() ? "stream " : "",
                                method.getInputType().getName(),
                                method.isServerStreaming() ? "stream " : "",
                                method.getOutputType().getName()));
    }

    private void message(Descriptor message) {
        lines.add(message.getFullName());
        for (FieldDescriptor field : message.getFields()) {
            lines.add(field.getFullName() + " = " + field.getNumber() + ": " + type(field));
        }
        message.getNestedTypes().forEach(this::message);
        message.getEnumTypes().forEach(this::constants);
    }

    private static String type(FieldDescriptor field) {
        String named = field.toProto().getTypeName();
        var oneof = field.getRealContainingOneof();
        return (field.isRepeated() ? "repeated " : "")
                + (field.toProto().getProto3Optional() ? "optional " : "")
                + (named.isEmpty() ? field.getType().name().toLowerCase(Locale.ROOT) : named)
                + (oneof == null ? "" : " in " + oneof.getName());
    }

    private void constants(EnumDescriptor type) {
        type.getValues().forEach(it -> lines.add(it.getFullName() + " = " + it.getNumber()));
    }
}
