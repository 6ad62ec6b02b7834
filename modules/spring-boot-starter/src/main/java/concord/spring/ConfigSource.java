package concord.spring;

import static java.lang.System.Logger.Level.WARNING;

import concord.core.recipe.ConfigValues;
import concord.core.recipe.ConfigValues.Named;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;

/// The properties that some keys of the store define.
final class ConfigSource extends MapPropertySource {

    static final String NAME = "concordConfig";

    private static final ConfigurationPropertyName OWN = ConfigurationPropertyName.of("concord");
    private static final System.Logger LOG = System.getLogger("concord");

    final List<Named> keys;

    /// The key that decides each property.
    final Map<String, Named> owners = new LinkedHashMap<>();

    /// The parsed name of each property, since the start compares all with every placeholder.
    final Map<String, ConfigurationPropertyName> names = new HashMap<>();

    /// The keys with an invalid log level, each with that property. It is left out, since it is not
    /// worth a failed start.
    final Map<String, String> invalidLevels = new HashMap<>();

    /// @throws ConfigRefusal if a document is invalid
    ConfigSource(Collection<Named> keys, List<String> prefixes, Environment environment) {
        super(NAME, new LinkedHashMap<>());
        this.keys = new ArrayList<>(keys);
        this.keys.sort(
                Comparator.comparingInt((Named it) -> prefixes.indexOf(it.prefix()))
                        .thenComparing(it -> it.name().equals(YamlDocument.KEY) ? "" : it.name()));
        List<Named> parsed = new ArrayList<>();
        Map<String, String> lastValid = new HashMap<>();
        for (Named key : this.keys) {
            Named read = YamlDocument.read(key, environment);
            parsed.add(read);
            new ConfigValues(List.of(read))
                    .properties()
                    .forEach((property, text) -> {
                        if (LogLevels.accepts(property, text)) {
                            owners.put(property, key);
                            lastValid.put(property, text);
                        } else {
                            invalidLevels.put(key.key(), property);
                        }
                    });
        }
        Map<String, String> properties = new LinkedHashMap<>(new ConfigValues(parsed).properties());
        properties.keySet().retainAll(lastValid.keySet());
        properties.replaceAll(lastValid::getOrDefault);
        source.putAll(usable(properties));
    }

    /// The properties that differ in another source.
    Set<String> difference(ConfigSource other) {
        return Stream.concat(source.keySet().stream(), other.source.keySet().stream())
                .filter(it -> !Objects.equals(source.get(it), other.source.get(it)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Leaves out Concord's own properties, which have opened the store already, and all but the
    /// last spelling of a name, since Spring would not prefer that one.
    private Map<String, String> usable(Map<String, String> properties) {
        Set<List<Object>> seen = new HashSet<>();
        for (String text : List.copyOf(properties.keySet()).reversed()) {
            ConfigurationPropertyName name = names.computeIfAbsent(text, PropertyNames::parse);
            if (PropertyNames.isWithin(OWN, name)) {
                LOG.log(
                        WARNING,
                        text + " is ignored: Concord's own properties cannot come from the store.");
                properties.remove(text);
            } else if (!seen.add(List.of(name, dashed(text)))) {
                properties.remove(text);
            }
        }
        return properties;
    }

    /// Tells `1-23` from `12-3`, which are one name to Spring's binder but not to `getProperty`.
    private static String dashed(String name) {
        return name.replaceAll("(?<=[a-z0-9])(?=[A-Z])|_", "-").toLowerCase(Locale.ROOT);
    }
}
