package concord.spring;

import java.util.List;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/// Matches if any `concord.client` property is set, even a misspelled one. Falling back to an
/// embedded member would give each instance a store of its own, without mutual exclusion.
final class OnClientProperties implements Condition {

    private static final ConfigurationPropertyName CLIENT =
            ConfigurationPropertyName.of(ClientProperties.PREFIX);

    /// The variables that Kubernetes sets for a service named `concord-client`.
    private static final List<ConfigurationPropertyName> SERVICE_LINKS =
            List.of(CLIENT.append("service"), CLIENT.append("port"));

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return areSet(context.getEnvironment());
    }

    static boolean areSet(Environment environment) {
        return Stream.concat(
                        PropertyNames.withoutVariables(environment),
                        PropertyNames.ofVariables(environment).filter(name -> !isServiceLink(name)))
                .anyMatch(name -> PropertyNames.isWithin(CLIENT, name));
    }

    private static boolean isServiceLink(ConfigurationPropertyName name) {
        return SERVICE_LINKS.stream().anyMatch(link -> PropertyNames.isWithin(link, name));
    }
}
