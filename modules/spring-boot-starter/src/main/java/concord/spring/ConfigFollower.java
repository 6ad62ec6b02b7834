package concord.spring;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;

import concord.core.Store;
import concord.core.recipe.LiveConfig;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/// Keeps the imported properties in the environment, and lets the beans follow them while the
/// context runs.
final class ConfigFollower implements SmartLifecycle {

    /// The name of the property source.
    static final String SOURCE = "concordConfig";

    private static final System.Logger LOG = System.getLogger("concord");

    private final LiveConfig<Map<String, String>> config;
    private final ConfigurableApplicationContext context;
    private final EarlyStore early;
    private final boolean hasSpringCloud;

    private Map<String, String> applied;
    private boolean subscribed;
    private boolean running;

    /// Adds the current properties to the environment.
    ///
    /// @param mark the name of the property source whose precedence they get
    ConfigFollower(
            LiveConfig<Map<String, String>> config,
            String mark,
            ConfigurableApplicationContext context,
            EarlyStore early) {
        this.config = config;
        this.context = context;
        this.early = early;
        this.hasSpringCloud =
                ClassUtils.isPresent(
                        "org.springframework.cloud.context.scope.refresh.RefreshScope",
                        getClass().getClassLoader());
        this.applied = config.get();
        context.getEnvironment().getPropertySources().addAfter(mark, source(applied));
    }

    private static MapPropertySource source(Map<String, String> properties) {
        return new MapPropertySource(SOURCE, new LinkedHashMap<>(properties));
    }

    @Override
    public void start() {
        context.getBeansOfType(Store.class); // they may be lazy
        early.requireTaken();
        synchronized (this) {
            running = true;
        }
        if (!subscribed) {
            subscribed = true;
            if (hasSpringCloud) {
                BeanRefresh.applyLogLevels(context, applied.keySet());
            } else {
                LOG.log(
                        INFO,
                        "Only the Environment follows changes. For beans too, add spring-cloud-context.");
            }
            config.subscribe(properties -> follow());
        }
        follow();
    }

    private synchronized void follow() {
        Map<String, String> last = applied;
        Map<String, String> next = config.get();
        Set<String> changed =
                Stream.concat(last.keySet().stream(), next.keySet().stream())
                        .filter(name -> !Objects.equals(last.get(name), next.get(name)))
                        .collect(Collectors.toCollection(TreeSet::new));
        if (!running || changed.isEmpty()) {
            return;
        }
        try {
            apply(next, changed);
            LOG.log(INFO, "The configuration has changed: " + changed);
        } catch (RuntimeException e) {
            LOG.log(
                    WARNING,
                    "The change of %s is refused: %s. The last properties apply until it is corrected."
                            .formatted(changed, NestedExceptionUtils.getMostSpecificCause(e)));
            apply(last, changed);
        }
    }

    private void apply(Map<String, String> properties, Set<String> changed) {
        applied = properties;
        context.getEnvironment().getPropertySources().replace(SOURCE, source(properties));
        if (hasSpringCloud) {
            BeanRefresh.refresh(context, changed);
        }
    }

    /// Waits for a change in progress.
    @Override
    public synchronized void stop() {
        running = false;
    }

    @Override
    public synchronized boolean isRunning() {
        return running;
    }

    /// Before the web server and the leader's work, so that they start with current properties.
    @Override
    public int getPhase() {
        return 0;
    }
}
