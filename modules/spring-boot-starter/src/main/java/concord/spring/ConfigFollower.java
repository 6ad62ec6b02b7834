package concord.spring;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import concord.core.Store;
import concord.core.recipe.LiveConfig;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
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
    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration LAST_RETRY = Duration.ofMinutes(5);

    /// A listener that exits the JVM never finishes its change.
    private static final Duration STOP_LIMIT = Duration.ofSeconds(10);

    private final LiveConfig<Map<String, String>> config;
    private final ConfigurableApplicationContext context;
    private final EarlyStore early;
    private final boolean hasSpringCloud;

    /// Held during a change.
    private final ReentrantLock changing = new ReentrantLock();

    private Map<String, String> applied;
    private boolean subscribed;
    private volatile boolean running;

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
        running = true;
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

    private void follow() {
        follow(config.get(), FIRST_RETRY);
    }

    /// A refresh may fail for a passing reason, such as a database that is down. So it is repeated
    /// until it succeeds or newer properties arrive.
    private void follow(Map<String, String> next, Duration pause) {
        changing.lock();
        try {
            if (running && next.equals(config.get()) && !change(next, pause)) {
                Duration longer = Collections.min(List.of(pause.multipliedBy(2), LAST_RETRY));
                CompletableFuture.delayedExecutor(
                                pause.toMillis(), MILLISECONDS, Thread::startVirtualThread)
                        .execute(() -> follow(next, longer));
            }
        } finally {
            changing.unlock();
        }
    }

    /// @return false if the change failed and was undone
    private boolean change(Map<String, String> next, Duration pause) {
        Map<String, String> last = applied;
        Set<String> changed =
                Stream.concat(last.keySet().stream(), next.keySet().stream())
                        .filter(name -> !Objects.equals(last.get(name), next.get(name)))
                        .collect(Collectors.toCollection(TreeSet::new));
        if (changed.isEmpty()) {
            return true;
        }
        try {
            apply(next, changed);
            LOG.log(INFO, "The configuration has changed: " + changed);
            return true;
        } catch (RuntimeException | Error e) {
            LOG.log(
                    WARNING,
                    "The change of %s is refused: %s. The last properties apply; the next attempt is in %d s."
                            .formatted(
                                    changed,
                                    NestedExceptionUtils.getMostSpecificCause(e),
                                    pause.toSeconds()));
        }
        try {
            apply(last, changed);
        } catch (RuntimeException | Error e) {
            LOG.log(WARNING, "Not all beans have returned to the last properties.", e);
        }
        return false;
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
    public void stop() {
        running = false;
        try {
            if (changing.tryLock(STOP_LIMIT.toMillis(), MILLISECONDS)) {
                changing.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /// Before the web server and the leader's work, so that they start with current properties.
    @Override
    public int getPhase() {
        return 0;
    }
}
