package concord.spring;

import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/// Lists the properties that an application has set, to find those that nothing reads.
final class PropertyNames {

    private PropertyNames() {}

    /// Returns the properties from environment variables.
    static Stream<ConfigurationPropertyName> ofVariables(Environment environment) {
        return of(environment, true);
    }

    /// Returns the properties from all other sources, such as files and arguments.
    static Stream<ConfigurationPropertyName> withoutVariables(Environment environment) {
        return of(environment, false);
    }

    /// Whether `name` is `parent` or below it.
    static boolean isWithin(ConfigurationPropertyName parent, ConfigurationPropertyName name) {
        return parent.equals(name) || parent.isAncestorOf(name);
    }

    private static Stream<ConfigurationPropertyName> of(
            Environment environment, boolean variables) {
        return StreamSupport.stream(
                        ConfigurationPropertySources.get(environment).spliterator(), false)
                .filter(IterableConfigurationPropertySource.class::isInstance)
                .map(IterableConfigurationPropertySource.class::cast)
                .filter(source ->
                        (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource)
                                == variables)
                .flatMap(IterableConfigurationPropertySource::stream);
    }
}
