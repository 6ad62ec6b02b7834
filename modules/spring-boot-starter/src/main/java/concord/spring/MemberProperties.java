package concord.spring;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Setting;
import concord.core.Settings;
import concord.core.spi.MemberDiscovery;
import concord.core.spi.Observer;
import concord.core.spi.Surroundings;
import concord.core.value.Typed;
import java.nio.channels.OverlappingFileLockException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.PropertySourcesPlaceholdersResolver;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/// Opens the member that the application properties prefixed with `concord.` describe.
final class MemberProperties {

    private static final String PREFIX = "concord";

    /// The properties under the prefix that are not member settings.
    private static final List<ConfigurationPropertyName> OTHERS =
            Stream.of(
                            "client",
                            "in-memory",
                            "single-instance",
                            "serve",
                            "readiness",
                            "scope",
                            "cache.allowed-classes",
                            "cache.owner",
                            "cache.ttl",
                            "locks.ttl",
                            "leader.enabled",
                            "leader.only-when-ready",
                            "leader.role",
                            "config.skip",
                            "config.timeout")
                    .map(MemberProperties::name)
                    .toList();

    /// The name of the empty property source that marks the environment of a test context.
    static final String TEST_CONTEXT = "concordTestContext";

    private MemberProperties() {}

    static Concord open(
            Environment environment,
            Settings settings,
            List<Observer> observers,
            Optional<MemberDiscovery> discovery) {
        if (isTrainingRun()) {
            System.getLogger("concord")
                    .log(INFO, "This training run has an empty store in memory, and no cluster.");
            // The application's settings may name backups, an audit trail and ports.
            return Concord.inMemory(Settings.defaults(), observers, Surroundings.REAL);
        }
        boolean isTestDefault = isTestDefault(environment, settings);
        boolean serves =
                isOn(environment, "serve") && (!isTestDefault || mayServeInTest(environment));
        Concord member =
                isTestDefault || InMemory.isChosen(environment, settings)
                        ? Concord.inMemory(settings, observers, Surroundings.REAL)
                        : durable(settings, observers, discovery);
        try {
            if (serves) {
                System.getLogger("concord").log(INFO, "Concord listens on " + member.serve());
            }
            return member;
        } catch (RuntimeException e) {
            member.close();
            throw e;
        }
    }

    /// Whether Spring halts the JVM after the refresh, as when a build trains an AOT cache or CDS.
    /// A directory from that run would be in the image, and every instance would resume it alone.
    private static boolean isTrainingRun() {
        return DefaultLifecycleProcessor.ON_REFRESH_VALUE.equalsIgnoreCase(
                SpringProperties.getProperty(DefaultLifecycleProcessor.EXIT_PROPERTY_NAME));
    }

    /// Whether this is a test context in which no property says where the member runs. Spring keeps
    /// several test contexts open, and they cannot share the default directory.
    static boolean isTestDefault(Environment environment, Settings settings) {
        return isTest(environment)
                && !Binder.get(environment)
                        .bind(name("in-memory"), Bindable.of(Boolean.class))
                        .isBound()
                && !settings.isSet(Settings.DATA_DIR)
                && ClusterSettings.isStandalone(settings);
    }

    static boolean isTest(Environment environment) {
        return environment instanceof ConfigurableEnvironment it
                && it.getPropertySources().contains(TEST_CONTEXT);
    }

    /// Whether this run is for development, a test or training, and so has no other instances.
    static boolean isThrowaway(Environment environment, Settings settings) {
        return InMemory.isChosen(environment, settings) || isTest(environment) || isTrainingRun();
    }

    /// Test contexts cannot share a fixed port either.
    private static boolean mayServeInTest(Environment environment) {
        boolean isFreePort = "0".equals(environment.getProperty("concord.http.port"));
        if (!isFreePort) {
            System.getLogger("concord")
                    .log(
                            INFO,
                            "The store of this test context opens no port, since other contexts may need the same one. To serve, set concord.http.port=0 or concord.in-memory=true.");
        }
        return isFreePort;
    }

    private static Concord durable(
            Settings settings, List<Observer> observers, Optional<MemberDiscovery> discovery) {
        if (!ClusterSettings.isStandalone(settings)) {
            System.getLogger("concord")
                    .log(
                            INFO,
                            "This instance is a member of a cluster, and waits for the others that concord.cluster describes."
                                    + " To run it alone during development, add --concord.in-memory=true");
        }
        try {
            return discovery
                    .map(it -> Concord.open(settings, observers, it))
                    .orElseGet(() -> Concord.open(settings, observers));
        } catch (ConcordException.OpenFailed e) {
            if (!(e.getCause() instanceof OverlappingFileLockException)) {
                throw e;
            }
            // Another member in this process holds the directory. The new exception has no cause,
            // because a test report would show the cause and hide the advice.
            throw new ConcordException.OpenFailed(
                    e.getMessage()
                            + ". In tests, where Spring keeps several contexts open, set"
                            + " concord.in-memory=true");
        }
    }

    static boolean isOn(Environment environment, String property) {
        return Binder.get(environment)
                .bind(name(property), Bindable.of(Boolean.class))
                .orElse(false);
    }

    /// @throws concord.core.ConcordException.InvalidRequest if a setting is unknown or invalid
    static Settings of(Environment environment) {
        Map<String, String> texts = new TreeMap<>();
        Binder binder = withoutEmptyVariables(environment);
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

    /// In Spring, an empty variable overrides a file, but here it counts as unset. A setting that
    /// protects the member gets the empty text instead, and refuses it.
    private static Binder withoutEmptyVariables(Environment environment) {
        List<ConfigurationPropertySource> sources = new ArrayList<>();
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource) {
                List<ConfigurationPropertyName> names =
                        Settings.known().stream()
                                .filter(it -> !it.refusesEmptyText())
                                .map(it -> name(it.name()))
                                .filter(it -> isEmpty(source.getConfigurationProperty(it)))
                                .toList();
                for (ConfigurationPropertyName name : names) {
                    System.getLogger("concord")
                            .log(
                                    WARNING,
                                    "The variable for {0} is empty, so it counts as unset.",
                                    name);
                }
                sources.add(names.isEmpty() ? source : source.filter(it -> !names.contains(it)));
            } else {
                sources.add(source);
            }
        }
        return new Binder(sources, new PropertySourcesPlaceholdersResolver(environment));
    }

    private static boolean isEmpty(@Nullable ConfigurationProperty property) {
        return property != null && Typed.text(property.getValue().toString()).isEmpty();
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
