package concord.spring;

import concord.core.Setting;
import concord.core.Settings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.Environment;

/// Binds a member's settings from the application properties prefixed with `concord.`.
final class MemberProperties {

    private static final String PREFIX = "concord";

    /// The properties under the prefix that are not member settings.
    private static final List<ConfigurationPropertyName> OTHERS =
            Stream.of("client", "in-memory", "readiness", "cache.ttl", "locks.ttl")
                    .map(MemberProperties::name)
                    .toList();

    private MemberProperties() {}

    /// @throws concord.core.ConcordException.InvalidRequest if a setting is unknown or invalid
    static Settings of(Environment environment) {
        Map<String, String> texts = new TreeMap<>();
        Binder binder = Binder.get(environment);
        List<ConfigurationPropertyName> known =
                Settings.known().stream().map(setting -> name(setting.name())).toList();
        for (Setting<?> setting : Settings.known()) {
            // Bind as a list, because YAML may supply one.
            binder.bind(name(setting.name()), Bindable.listOf(String.class))
                    .ifBound(parts -> texts.put(setting.name(), String.join(",", parts)));
        }
        unknown(environment, known).forEach(name -> texts.put(name, ""));
        return Settings.parse(texts);
    }

    private static ConfigurationPropertyName name(String setting) {
        return ConfigurationPropertyName.of(PREFIX + "." + setting);
    }

    /// Returns the unknown property names. Environment variables are ignored, because other
    /// software, such as Kubernetes, sets some with the same prefix.
    private static List<String> unknown(
            Environment environment, List<ConfigurationPropertyName> known) {
        ConfigurationPropertyName all = ConfigurationPropertyName.of(PREFIX);
        return PropertyNames.withoutVariables(environment)
                .filter(all::isAncestorOf)
                .filter(name ->
                        Stream.concat(known.stream(), OTHERS.stream())
                                .noneMatch(it -> PropertyNames.isWithin(it, name)))
                .map(name -> name.toString().substring(PREFIX.length() + 1))
                .distinct()
                .toList();
    }
}
