package concord.spring;

import concord.core.ClusterSettings;
import concord.core.Settings;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;

/// Decides between `concord.in-memory` and the properties of a cluster or a client, by Spring's
/// order of property sources. An argument on a laptop then overrides the file of production, and
/// the variables of production override a line in a file, with which every instance would lead.
final class InMemory {

    private static final String PROPERTY = "in-memory";
    private static final int ABSENT = Integer.MAX_VALUE;

    private InMemory() {}

    /// Whether the member is in memory. A test never joins the cluster of a profile against it.
    static boolean isChosen(Environment environment, Settings settings) {
        return MemberProperties.isOn(environment, PROPERTY)
                && (ClusterSettings.isStandalone(settings)
                        || MemberProperties.isTest(environment)
                        || rank(environment, PROPERTY)
                                <= rank(
                                        environment,
                                        "cluster.members",
                                        "cluster.members[0]",
                                        "cluster.discovery"));
    }

    static boolean overridesClient(Environment environment) {
        int client = rank(environment, "client.endpoints", "client.endpoints[0]");
        return client != ABSENT
                && MemberProperties.isOn(environment, PROPERTY)
                && rank(environment, PROPERTY) < client;
    }

    /// Returns the number of sources before the first that gives one of the properties a value.
    private static int rank(Environment environment, String... properties) {
        int rank = 0;
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (Stream.of(properties)
                    .map(it -> ConfigurationPropertyName.of("concord." + it))
                    .flatMap(it -> Stream.ofNullable(source.getConfigurationProperty(it)))
                    .map(ConfigurationProperty::getValue)
                    .anyMatch(it -> !it.toString().isBlank())) {
                return rank;
            }
            rank++;
        }
        return ABSENT;
    }
}
