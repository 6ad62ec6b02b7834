package concord.spring.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.TextNode;
import concord.core.Value;
import concord.core.recipe.ConfigValues.Named;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/// Compares documents in the store with the same documents in a file, which Spring Boot reads.
class YamlDocumentTest {

    private static final String REFUSED = "refused";
    private static final String ON = "spring.config.activate.on-";

    private static final List<String> CONDITIONS =
            List.of(
                    "",
                    ON + "profile: dev",
                    ON + "profile: prod",
                    ON + "profile: default",
                    ON + "profile: '!dev'",
                    ON + "profile: dev & eu",
                    ON + "profile: (prod | dev) & !eu",
                    ON + "profile: prod, eu",
                    ON + "profile: [prod, dev]",
                    ON + "profile: []",
                    ON + "profile:",
                    ON + "profile: a & b | c",
                    ON + "profile: '!'",
                    ON + "profile: ${stage}",
                    ON + "profile: ${missing}",
                    ON + "profile: ${missing:dev}",
                    ON + "profile: ${own}\nown: dev",
                    ON + "profile: {a: b}",
                    ON + "profil: prod",
                    "spring: {config: {activate: {onProfile: prod}}}",
                    "spring.config.activate: prod",
                    "spring.config.activate:",
                    ON + "cloud-platform: kubernetes",
                    ON + "cloud-platform: cloud-foundry",
                    ON + "cloud-platform: none",
                    ON + "cloud-platform: moon",
                    ON + "cloud-platform:",
                    ON + "cloud-platform: KUBERNETES\n" + ON + "profile: dev",
                    "spring.profiles: prod",
                    "spring.profiles: [dev, prod]",
                    "spring.profiles:",
                    "Spring:\n  Profiles: dev");

    private static final List<String> CONTENTS =
            List.of(
                    "",
                    "spring.profiles.active: other",
                    "spring.profiles.default: other",
                    "spring.profiles.include: other",
                    "spring.profiles.include: [other]",
                    "spring.profiles.group.some: [other]");

    private static final List<String> WHOLE =
            List.of(
                    "",
                    "# nothing yet",
                    "shop.name: one line",
                    "shop: {name: [unclosed",
                    "shop.name: a: b",
                    "shop.name: a\nshop.name: b",
                    "shop:\n\tname: tab",
                    "document: mine\nshop.name: ${document}",
                    "{\"shop\": {\"name\": \"json\", \"my-hosts\": [1, 2]}}",
                    "shop.name: a=b",
                    "shop.name: 010\nshop.my-hosts: [yes, 1.10, ~, 2001-01-01, \u00fc]",
                    "base: &b {name: anchor}\nshop:\n  <<: *b",
                    "shop.name: !!java.io.File [a]",
                    "shop.myHosts: [a, b]\n---\nshop.my-hosts: [c]",
                    "shop.my-hosts: a,b\n---\nshop.myHosts: [c]",
                    "shop.my-hosts: [a, b]\n---\nshop.my-hosts: []",
                    "shop.my-hosts: [a]\n---\nshop.myHosts: b\n---\nshop.my-hosts: c",
                    "---\n---\nshop.name: a\n...\n",
                    ON + "profile: dev\nspring.main.cloud-platform: heroku",
                    ON + "cloud-platform: none\nspring.main.cloud-platform: none");

    private static final List<Map<String, Object>> INSTANCES =
            List.of(
                    Map.of("stage", "dev", "spring.profiles.default", "default"),
                    Map.of("stage", "dev", "spring.profiles.active", "dev"),
                    Map.of(
                            "stage",
                            "prod",
                            "spring.profiles.active",
                            "dev,eu",
                            "spring.main.cloud-platform",
                            "kubernetes"));

    @TempDir Path directory;

    private ConfigurableEnvironment environment(Map<String, Object> instance) {
        var properties = new HashMap<>(instance);
        properties.put("spring.config.location", directory.toUri().toString());
        var environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("arguments", properties));
        ConfigDataEnvironmentPostProcessor.applyTo(environment);
        return environment;
    }

    private static String shop(ConfigurableEnvironment environment) {
        Binder binder = Binder.get(environment);
        return binder.bind("shop.name", String.class).orElse("")
                + binder.bind("shop.my-hosts", Bindable.listOf(String.class)).orElse(List.of());
    }

    private String inFile(String name, String text, Map<String, Object> instance)
            throws IOException {
        Path file = Files.writeString(directory.resolve(name), text);
        try {
            return shop(environment(instance));
        } catch (RuntimeException e) {
            return REFUSED;
        } finally {
            Files.delete(file);
        }
    }

    private String inStore(String prefix, String text, Map<String, Object> instance) {
        ConfigurableEnvironment environment = environment(instance);
        ParsedKeys keys = parse(prefix, Value.json(TextNode.valueOf(text)), environment);
        environment
                .getPropertySources()
                .addLast(new MapPropertySource("store", new HashMap<>(keys.values)));
        return keys.faults.isEmpty() ? shop(environment) : REFUSED;
    }

    private static ParsedKeys parse(
            String prefix, Value value, ConfigurableEnvironment environment) {
        return new ParsedKeys(
                List.of(new Named(prefix, "data", value, 1)), List.of(prefix), environment);
    }

    @Test
    @Tag("long")
    void aDocumentIsActivatedOrRefusedAsInAFile() throws IOException {
        List<String> texts = new ArrayList<>(WHOLE);
        String start = "shop.name: first\n---\nshop.name: second\n";
        CONDITIONS.forEach(it -> texts.add(start + it));
        for (String condition :
                List.of("", ON + "profile: dev", ON + "cloud-platform: kubernetes")) {
            CONTENTS.forEach(it -> texts.add(start + condition + "\n" + it));
        }
        List<String> differences = new ArrayList<>();
        for (Map<String, Object> instance : INSTANCES) {
            for (String text : texts) {
                for (String profile :
                        instance.containsKey("spring.profiles.active")
                                ? List.of("", "dev")
                                : List.of("")) {
                    String file =
                            inFile(
                                    profile.isEmpty() ? "application.yaml" : "application-dev.yaml",
                                    text,
                                    instance);
                    String store =
                            inStore(
                                    profile.isEmpty() ? "config/shop/" : "config/shop,dev/",
                                    text,
                                    instance);
                    if (!file.equals(store)) {
                        differences.add(
                                "%s with %s for '%s': file %s, store %s"
                                        .formatted(
                                                text.replace("\n", "|"),
                                                instance,
                                                profile,
                                                file,
                                                store));
                    }
                }
            }
        }
        assertEquals("", String.join("\n", differences));
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " -> ",
            textBlock =
                    """
                    server.port=80 -> properties format
                    server.port:80 -> properties format
                    '# ports|server.port = 80|shop.note=closed: today' -> properties format
                    shop.note=closed: today -> properties format
                    <?xml version="1.0"?>|<properties/> -> XML
                    [server]|port = 80 -> TOML
                    - a|- b -> not a YAML mapping
                    """)
    void anotherFormatIsRefusedByItsName(String lines, String name) {
        Value text = Value.json(TextNode.valueOf(lines.replace('|', '\n')));
        var faults = parse("config/shop/", text, new StandardEnvironment()).faults;
        assertTrue(faults.toString().contains(name), faults.toString());
    }

    @Test
    void jsonIsADocumentAndAPlainValueIsAProperty() {
        assertEquals(
                List.of(
                        Map.of("server.port", "80"),
                        Map.of(),
                        Map.of("data", "/var/shop"),
                        Map.of("data", "1.10")),
                Stream.of(
                                "{\"server\": {\"port\": 80}}",
                                "{\"a\": 1, \"" + ON + "profile\": \"prod\"}",
                                "\"/var/shop\"",
                                "1.10")
                        .map(it ->
                                parse("config/shop/", Value.json(it), new StandardEnvironment())
                                        .values)
                        .toList());
    }
}
