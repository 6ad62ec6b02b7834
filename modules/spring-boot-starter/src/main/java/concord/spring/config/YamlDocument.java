package concord.spring.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.core.Value;
import concord.core.recipe.ConfigValues.Named;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.ByteArrayResource;

/// Reads the YAML that Spring Cloud Consul's users keep in one key.
final class YamlDocument {

    static final String KEY = "data";
    private static final Pattern PLACE = Pattern.compile("(?s).*(line \\d+, column \\d+)");

    private YamlDocument() {}

    /// Turns a document into a JSON object. Any other key stays as it is, and so does other text.
    ///
    /// @throws ConfigRefusal if a text of several lines is not a YAML mapping
    static Named read(Named key, Environment environment) {
        String text = key.name().equals(KEY) ? key.value().json().asText() : "";
        boolean hasLines = text.strip().contains("\n");
        if (!hasLines && !text.contains(":")) {
            return key;
        }
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        try {
            var bytes = new ByteArrayResource(text.getBytes(UTF_8));
            for (var document : new YamlPropertySourceLoader().load(KEY, bytes)) {
                var binder = new Binder(requireNonNull(ConfigurationPropertySource.from(document)));
                var profiles = binder.bind("spring.config.activate.on-profile", String[].class);
                if (!profiles.isBound() || environment.matchesProfiles(profiles.get())) {
                    add((MapPropertySource) document, all);
                }
            }
        } catch (IOException | RuntimeException e) {
            if (!hasLines) {
                return key;
            }
            Matcher place = PLACE.matcher(e.toString());
            String at = place.lookingAt() ? " at " + place.group(1) : "";
            throw new ConfigRefusal("it is not valid YAML" + at, Set.of(key.key()));
        }
        // Spring calls a scalar or a list "document".
        boolean isMapping =
                !all.has("document") || all.properties().stream().anyMatch(YamlDocument::isOwnName);
        if (isMapping) {
            return new Named(key.prefix(), "", Value.json(all), key.revision());
        } else if (hasLines || all.path("document").asText().contains("\n")) {
            throw new ConfigRefusal(
                    "it is not a YAML mapping; is the document in quotes?", Set.of(key.key()));
        }
        return key;
    }

    private static boolean isOwnName(Map.Entry<String, JsonNode> property) {
        return !property.getKey().matches("document(\\[.*)?");
    }

    private static void add(MapPropertySource document, ObjectNode all) {
        Set<String> lists = new HashSet<>();
        for (String name : document.getPropertyNames()) {
            String list = name.replaceFirst("\\[0].*", "");
            if (!list.equals(name) && lists.add(list)) { // it replaces an earlier list whole
                all.properties().removeIf(it -> it.getKey().startsWith(list + "["));
                all.putArray(list).addNull();
            }
            all.put(name, Objects.toString(document.getProperty(name), ""));
        }
    }
}
