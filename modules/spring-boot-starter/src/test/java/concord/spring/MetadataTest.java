package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.core.ClusterSettings;
import concord.core.Setting;
import concord.core.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Checks that the IDE metadata lists all member settings and starter properties, with their types
/// and the values to offer.
class MetadataTest {

    private static final Path FILE =
            Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
    private static final ObjectMapper MAPPER = new ObjectMapper();

    /// The text settings that have only a few values.
    private static final Map<String, List<String>> CHOICES =
            Map.of(
                    "tls.client-auth", List.of("none", "optional", "required"),
                    "tls.min-version", List.of("1.2", "1.3"),
                    "raft.tls.min-version", List.of("1.2", "1.3"));

    private static void add(
            ArrayNode all, String name, String type, String description, String defaultValue) {
        ObjectNode property =
                all.addObject().put("name", name).put("type", type).put("description", description);
        if (type.equals(Boolean.class.getName())) {
            property.put("defaultValue", Boolean.parseBoolean(defaultValue));
        } else if (type.equals(Integer.class.getName())) {
            property.put("defaultValue", Integer.parseInt(defaultValue));
        } else if (!defaultValue.isEmpty()) {
            property.put("defaultValue", defaultValue);
        }
    }

    /// A size is text, because Spring's `DataSize` knows neither `MiB` nor a share of the heap.
    private static String type(Setting<?> setting) {
        return switch (setting.defaultValue()) {
            case Enum<?> constant -> constant.getDeclaringClass().getName();
            case Path _ -> Path.class.getName();
            case Boolean _, Integer _, Duration _ -> setting.defaultValue().getClass().getName();
            default ->
                    setting.allowed().endsWith("separated by commas")
                                    || setting.equals(ClusterSettings.MEMBERS)
                            ? "java.util.List<java.lang.String>"
                            : String.class.getName();
        };
    }

    /// Adds the values that an editor offers. The setting must accept each of them.
    private static void hint(ArrayNode hints, Setting<?> setting) {
        List<String> values =
                switch (setting.defaultValue()) {
                    case Enum<?> constant ->
                            Stream.of(constant.getDeclaringClass().getEnumConstants())
                                    .map(it -> it.name().toLowerCase(Locale.ROOT))
                                    .toList();
                    case Long _ ->
                            Stream.of(setting.defaultText(), "16MiB", "256MiB").distinct().toList();
                    default -> CHOICES.getOrDefault(setting.name(), List.of());
                };
        if (!values.isEmpty()) {
            values.forEach(setting::parse);
            ObjectNode hint = hints.addObject().put("name", "concord." + setting.name());
            ArrayNode offered = hint.putArray("values");
            values.forEach(value -> offered.addObject().put("value", value));
            if (setting.defaultValue() instanceof Long) {
                hint.putArray("providers")
                        .addObject()
                        .put("name", "any"); // other sizes are valid too
            }
        }
    }

    private static String metadata() throws IOException {
        ObjectNode metadata = MAPPER.createObjectNode();
        ArrayNode all = metadata.putArray("properties");
        String text = "java.lang.String";
        String flag = "java.lang.Boolean";
        String time = "java.time.Duration";
        String file = "java.nio.file.Path";
        add(
                all,
                "concord.client.endpoints",
                "java.util.List<java.lang.String>",
                "Servers to use instead of a member in the application.",
                "");
        add(all, "concord.client.token", text, "The token that authenticates the client.", "");
        add(all, "concord.client.token-file", file, "A file that holds that token.", "");
        add(
                all,
                "concord.client.authority",
                file,
                "The CA certificate of the servers, in PEM.",
                "");
        add(all, "concord.client.certificate", file, "The client certificate, in PEM.", "");
        add(all, "concord.client.key", file, "The key of that certificate, in PEM.", "");
        add(all, "concord.client.timeout", time, "How long an operation may take.", "5s");
        add(
                all,
                "concord.in-memory",
                flag,
                "Whether the store is kept in memory only. It is the default in a test context where no property says where the store runs.",
                "false");
        add(
                all,
                "concord.readiness",
                flag,
                "Whether the application is ready only while its member is.",
                "true");
        add(
                all,
                "concord.locks.ttl",
                time,
                "How long a lock stays locked after its holder's process has died.",
                "15s");
        add(
                all,
                "concord.single-instance",
                flag,
                "Declares that only one instance ever runs, so that a standalone member may hand out locks and elect a leader.",
                "false");
        add(
                all,
                "concord.serve",
                flag,
                "Whether the member serves HTTP and gRPC; needs concord-web.",
                "false");
        add(
                all,
                "concord.leader.enabled",
                flag,
                "Whether the instance campaigns even if no bean uses the Leader, as for listeners of its events.",
                "false");
        add(
                all,
                "concord.leader.only-when-ready",
                flag,
                "Whether the instance campaigns only while its ReadinessState accepts traffic, and resigns when it stops.",
                "false");
        add(
                all,
                "concord.leader.role",
                text,
                "The name of the election; defaults to spring.application.name.",
                "");
        add(
                all,
                "concord.scope",
                text,
                "Instances with the same scope may share an election or a group of partitions; defaults to the application's name with its active profiles.",
                "");
        add(
                all,
                "concord.config.timeout",
                time,
                "How long the start waits for the configuration that it imports.",
                "1m");
        add(
                all,
                "concord.config.skip",
                "java.util.List<java.lang.String>",
                "Imported keys that keep their values of the last good start, each as NAME or NAME@REVISION.",
                "");
        add(all, "concord.cache.ttl", time, "How long entries of Spring's cache live.", "");
        add(
                all,
                "concord.cache.owner",
                text,
                "Applications with the same owner share cached values; defaults to the application's name and active profiles.",
                "");
        add(
                all,
                "concord.cache.allowed-classes",
                "java.util.List<java.lang.String>",
                "Further classes that cached values may have, as patterns of jdk.serialFilter such as org.joda.money.**.",
                "");
        ArrayNode hints = metadata.putArray("hints");
        for (Setting<?> setting : Settings.known()) {
            add(
                    all,
                    "concord." + setting.name(),
                    type(setting),
                    setting.description(),
                    setting.defaultText());
            hint(hints, setting);
        }
        DefaultPrettyPrinter lines =
                new DefaultPrettyPrinter().withArrayIndenter(new DefaultIndenter("  ", "\n"));
        return MAPPER.writer(lines).writeValueAsString(metadata) + "\n";
    }

    @Test
    void editorsKnowEveryProperty() throws IOException {
        if (Boolean.getBoolean("golden.update")) {
            Files.writeString(FILE, metadata());
        }
        assertEquals(metadata(), Files.readString(FILE), "renew it with -Dgolden.update=true");
    }
}
