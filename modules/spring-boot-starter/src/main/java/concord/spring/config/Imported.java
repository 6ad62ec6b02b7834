package concord.spring.config;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;
import static java.util.stream.Collectors.joining;

import concord.core.ConcordException;
import concord.core.Store;
import concord.core.recipe.ConfigValues;
import concord.core.recipe.ConfigValues.Named;
import concord.core.recipe.LiveConfig;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/// The keys of an application in the store, and the records of the accepted ones.
public final class Imported {

    private static final System.Logger LOG = System.getLogger("concord");
    private static final String TIMEOUT = "concord.config.timeout";
    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final String SHARED = "application";

    final List<String> prefixes;
    final LiveConfig<List<Named>> config;

    /// The record of the running instances.
    final ConfigRecord running;

    /// The record of the last good start.
    final ConfigRecord started;

    private Imported(
            List<String> prefixes,
            LiveConfig<List<Named>> config,
            ConfigRecord running,
            ConfigRecord started) {
        this.prefixes = prefixes;
        this.config = config;
        this.running = running;
        this.started = started;
    }

    /// Stops following the keys.
    public void close() {
        config.close();
    }

    /// From the lowest precedence to the highest, as Spring orders its own files.
    private static List<String> prefixes(String root, Environment environment) {
        List<String> names = List.of(SHARED, name(environment));
        String[] active = environment.getActiveProfiles();
        return Stream.concat(Stream.of(""), Stream.of(active).map(profile -> "," + profile))
                .flatMap(profile -> names.stream().map(name -> root + name + profile + "/"))
                .distinct()
                .toList();
    }

    private static String name(Environment environment) {
        return environment.getProperty("spring.application.name", SHARED);
    }

    /// Reads the keys under a root and begins to follow them. It retries while the store is away.
    ///
    /// @param isOptional whether to go on without them instead
    public static Imported read(
            Store store, String root, boolean isOptional, Environment environment) {
        Duration timeout =
                Binder.get(environment).bind(TIMEOUT, Duration.class).orElse(DEFAULT_TIMEOUT);
        List<String> prefixes = prefixes(root, environment);
        String profiles =
                Stream.of(environment.getActiveProfiles()).map(it -> "," + it).collect(joining());
        String records = root + ".accepted/" + name(environment) + profiles;
        long began = System.nanoTime();
        for (boolean first = true; ; first = false) {
            var running = new ConfigRecord(store, records + "/running");
            var started = new ConfigRecord(store, records + "/started");
            try {
                running.read(); // first, so that it is not newer than the keys
                started.read();
                var config = LiveConfig.follow(store, ConfigValues::keys, prefixes);
                LOG.log(INFO, "Imported %d keys from %s".formatted(config.get().size(), prefixes));
                return new Imported(prefixes, config, running, started);
            } catch (ConcordException e) {
                if (!e.isTransient()) {
                    throw e;
                }
                String problem =
                        "Cannot read the configuration under '%s': %s. "
                                .formatted(root, e.getMessage());
                if (isOptional) {
                    LOG.log(
                            WARNING,
                            problem + "Starting without it; it applies once it can be read.");
                    return new Imported(
                            prefixes,
                            LiveConfig.followEventually(store, ConfigValues::keys, prefixes),
                            ConfigRecord.unread(store),
                            ConfigRecord.unread(store));
                }
                if (Duration.ofNanos(System.nanoTime() - began).compareTo(timeout) > 0
                        || Thread.currentThread().isInterrupted()) {
                    throw new ConcordException.OpenFailed(
                            problem
                                    + "Start a majority of the members, raise "
                                    + TIMEOUT
                                    + ", or import optional:concord: to start without it",
                            e);
                }
                if (first) {
                    LOG.log(WARNING, problem + "Retrying for up to " + timeout.toSeconds() + " s.");
                }
                LockSupport.parkNanos(RETRY.toNanos());
            }
        }
    }
}
