package concord.spring;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import concord.core.Store;
import concord.core.recipe.ConfigValues.Named;
import concord.core.recipe.LiveConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/// Keeps the imported properties in the environment, and lets the beans follow them while the
/// context runs. A transaction that is refused waits, while later ones apply.
final class ConfigFollower implements SmartLifecycle {

    private static final System.Logger LOG = System.getLogger("concord");
    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration LAST_RETRY = Duration.ofMinutes(5);
    private static final String REFUSED =
            "The change of {0} is refused ({1}). Correct it before an instance restarts. The last value applies; the next attempt is in {2} s.";

    /// A listener that exits the JVM never finishes its change.
    private static final Duration STOP_LIMIT = Duration.ofSeconds(10);

    private final LiveConfig<List<Named>> config;
    private final List<String> prefixes;
    private final Set<String> skipped;
    private final ConfigTrial trial;
    private final LogLevels levels = new LogLevels();
    private final ConfigChanges changes;
    private final ConfigurableApplicationContext context;
    private final EarlyStore early;
    private final boolean hasSpringCloud;

    /// Held during a change.
    private final ReentrantLock changing = new ReentrantLock();

    private ConfigSource applied;

    private volatile Map<String, String> refused = Map.of();
    private boolean subscribed;
    private volatile boolean running;

    /// Adds the current properties to the environment.
    ///
    /// @param mark the name of the property source whose precedence they get
    ConfigFollower(
            LiveConfig<List<Named>> config,
            List<String> prefixes,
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
        this.prefixes = prefixes;
        this.trial = new ConfigTrial(context);
        ConfigurableEnvironment environment = context.getEnvironment();
        var skip = Binder.get(environment).bind(ConfigRefusal.SKIP, Bindable.setOf(String.class));
        this.skipped = skip.orElseGet(Set::of);
        List<Named> used = new ArrayList<>(config.get());
        used.removeIf(it -> skipped.contains(ConfigRefusal.id(it)));
        this.applied = new ConfigSource(used, prefixes, environment);
        environment.getPropertySources().addAfter(mark, applied);

        this.changes = new ConfigChanges(applied.keys, applied.invalidLevels.keySet());
        context.getBeanFactory().addBeanPostProcessor(trial);
    }

    /// The keys whose change is refused, each with its revision and the reason.
    Map<String, String> refused() {
        return refused;
    }

    @Override
    public void start() {
        if (!context.getBeansOfType(Store.class).isEmpty()) { // also creates lazy ones
            early.requireTaken();
        }
        running = true;
        if (!subscribed) {
            subscribed = true;
            levels.follow(context, applied.getSource().keySet());

            if (!hasSpringCloud) {
                LOG.log(
                        INFO,
                        "Only the Environment follows changes. For beans too, add spring-cloud-context.");
            }
            config.subscribe(keys -> follow());
        } else {
            follow();
        }
    }

    private void follow() {
        follow(config.get(), FIRST_RETRY);
    }

    /// A refresh may fail for a passing reason, such as a database that is down. So it is repeated
    /// until it succeeds or newer properties arrive.
    private void follow(List<Named> next, Duration pause) {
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

    /// Applies as many of the waiting transactions as it can.
    ///
    /// @return false if any was refused
    private boolean change(List<Named> next, Duration pause) {
        Map<String, Named> stored = ConfigChanges.byKey(next);
        List<Set<String>> waiting = changes.waiting(stored);
        List<String> all = waiting.stream().flatMap(Set::stream).toList();
        if (waiting.size() > 1 && attempt(all, stored).isEmpty()) {
            waiting.clear(); // they may be valid only together
        }
        Map<String, String> left = new TreeMap<>();
        for (Set<String> keys : List.copyOf(waiting)) {
            attempt(keys, stored)
                    .ifPresentOrElse(
                            why -> keys.forEach(it -> left.put(it, describe(stored.get(it), why))),
                            () -> waiting.remove(keys));
        }
        refused = Collections.unmodifiableMap(left);
        left.forEach((key, why) -> LOG.log(WARNING, REFUSED, key, why, pause.toSeconds()));
        return left.isEmpty();
    }

    private static String describe(@Nullable Named value, String reason) {
        return (value == null ? "deleted" : "revision " + value.revision()) + ": " + reason;
    }

    /// Gives some keys their stored values, or returns why they keep the last ones.
    private Optional<String> attempt(Collection<String> keys, Map<String, Named> stored) {
        Map<String, Named> values = ConfigChanges.byKey(applied.keys);
        keys.forEach(key -> values.compute(key, (it, old) -> stored.get(it)));
        if (values.values().stream().map(ConfigRefusal::id).anyMatch(skipped::contains)) {
            return Optional.of(ConfigRefusal.SKIP + " leaves it out");
        }
        ConfigSource last = applied;
        try {
            var next = new ConfigSource(values.values(), prefixes, context.getEnvironment());
            for (String key : keys) {
                if (next.invalidLevels.containsKey(key)) {
                    return Optional.of(next.invalidLevels.get(key) + " is not a log level");
                }
            }
            Set<String> changed = next.difference(last);
            if (!changed.isEmpty()) {
                trial.check(next, changed);
            }
            apply(next);
            LOG.log(changed.isEmpty() ? DEBUG : INFO, "The configuration has changed: " + changed);
            return Optional.empty();
        } catch (RuntimeException | Error e) {
            try {
                apply(last);
            } catch (RuntimeException | Error again) {
                LOG.log(WARNING, "Not all beans are restored: " + ConfigRefusal.reason(again));
            }
            return Optional.of(ConfigRefusal.reason(e));
        }
    }

    private void apply(ConfigSource next) {
        Set<String> changed = next.difference(applied);
        applied = next;
        context.getEnvironment().getPropertySources().replace(ConfigSource.NAME, next);
        levels.follow(context, changed);
        if (hasSpringCloud && !changed.isEmpty()) {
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
