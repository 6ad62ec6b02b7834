package concord.spring.config;

import static java.lang.System.Logger.Level.INFO;
import static java.lang.System.Logger.Level.WARNING;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.springframework.context.support.AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME;

import concord.core.Store;
import concord.core.recipe.ConfigValues.Named;
import concord.spring.config.ConfigState.Objection;
import concord.spring.config.ConfigState.Stage;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;

/// Keeps the imported properties in the environment, and lets the beans follow them while the
/// context runs. A transaction that is refused waits, while later ones apply.
///
/// The thread that starts the context makes the first choice, and later changes hold `changing`.
public final class ConfigFollower implements SmartLifecycle {

    /// The name of the imported property source.
    public static final String SOURCE = ConfigSource.NAME;

    private static final System.Logger LOG = System.getLogger("concord");
    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration LAST_RETRY = Duration.ofMinutes(5);
    private static final String REFUSED =
            "The change of {0} is refused ({1}). The last value applies. Correct it in the store, or write it again if the cause has passed.";

    /// A listener that exits the JVM never finishes its change.
    private static final Duration STOP_LIMIT = Duration.ofSeconds(10);

    private final Imported imported;
    private final ConfigStart start;
    private final ConfigCheck check;
    private final LogLevels levels = new LogLevels();
    private final ConfigurableApplicationContext context;
    private final Runnable requireSameStore;
    private final Beans beans;
    private final Readers readers;
    private final StoredText text;
    private final BeanRefresh refresh;
    private final ChangeReport report;
    private final ConfigSource.Host host;

    /// The environments of child contexts, each of which has copied the list of sources.
    private final Set<MutablePropertySources> children =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    /// Lets one thread at a time apply a change. It guards no field, since other threads read them.
    private final ReentrantLock changing = new ReentrantLock();

    private final AtomicBoolean hasChosen = new AtomicBoolean();
    private volatile ConfigSource applied;
    private List<Named> startedWith = List.of();
    private volatile ConfigState state = ConfigState.EMPTY;
    private boolean subscribed;
    private volatile boolean running;

    /// Adds the first properties to the environment.
    ///
    /// @param mark the name of the property source whose precedence they get
    /// @param election the name of the application's election, with its placeholders
    /// @param requireSameStore throws if the application's `Store` is not that of the import
    public ConfigFollower(
            Imported imported,
            String mark,
            ConfigurableApplicationContext context,
            String election,
            Runnable requireSameStore) {
        this.imported = imported;
        this.context = context;
        this.requireSameStore = requireSameStore;
        ConfigurableEnvironment environment = context.getEnvironment();
        var skip = Binder.get(environment).bind(ConfigStart.SKIP, Bindable.setOf(String.class));
        this.start =
                new ConfigStart(
                        imported.config.get(),
                        imported.prefixes,
                        imported.running.known(),
                        imported.started.known(),
                        skip.orElseGet(Set::of));
        this.beans = new Beans(context);
        this.readers = new Readers();
        this.refresh = new BeanRefresh(context, beans, readers, Internals.find());
        this.text = new StoredText(environment);
        this.check =
                new ConfigCheck(beans, new BindingCheck(beans, refresh::defaults), text, election);
        this.report = new ChangeReport(refresh);
        this.host =
                new ConfigSource.Host(
                        imported.prefixes,
                        environment,
                        (source, property) -> {
                            readers.read(source, property);
                            text.read(source, property);
                        },
                        failure -> new StartAdvice(start, applied, readers).analyze(failure));
        this.applied = source(start.forConditions());
        environment.getPropertySources().addAfter(mark, applied);
        if (ParsedKeys.HAS_SPRING_CLOUD) {
            SpringCloud.keepPrecedence(context, SOURCE);
        }
        beans.factory.addBeanPostProcessor(new BeforeBeans());
        context.addBeanFactoryPostProcessor(text);
        // This runs after the conditions, one of which looks for Spring's own recorder of steps.
        context.addBeanFactoryPostProcessor(it -> readers.watch(it, this::chooseOnce));
        context.addApplicationListener(event -> {
            if (event instanceof ContextRefreshedEvent it
                    && it.getApplicationContext() instanceof ConfigurableApplicationContext child
                    && !child.equals(context)) {
                readers.watchChild(child.getBeanFactory(), () -> applied);
                children.add(child.getEnvironment().getPropertySources());
            }
        });
    }

    private ConfigSource source(List<Named> keys) {
        return new ConfigSource(keys, host);
    }

    /// Chooses the values before the application's first bean is created. A post-processor would be
    /// too late, because the checks need the converters, which may need that very bean.
    private void chooseOnce() {
        // Spring registers this bean after the post-processors, which converters need.
        if (beans.factory.containsSingleton(APPLICATION_EVENT_MULTICASTER_BEAN_NAME)
                && !hasChosen.getAndSet(true)) {
            text.endDefinitions();
            readers.unrecorded(() -> state = choose());
        }
    }

    /// Sees each bean before Spring gives it any property.
    private final class BeforeBeans implements InstantiationAwareBeanPostProcessor {

        @Override
        public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String bean) {
            if (beans.lasts(bean) && !beans.isRefreshScoped(bean)) {
                readers.unrecorded(() -> check.requireFit(bean, applied));
            }
            return null;
        }

        /// Precedes Spring's binding, since it is added before all other post-processors.
        @Override
        public Object postProcessBeforeInitialization(Object instance, String bean) {
            if (beans.lasts(bean)) {
                refresh.beforeBinding(bean, instance, applied);
            }
            return instance;
        }

        @Override
        public Object postProcessAfterInitialization(Object instance, String bean) {
            if (beans.lasts(bean)) {
                refresh.initialized(bean);
            }
            return instance;
        }
    }

    private ConfigState choose() {
        ConfigState chosen =
                start.forBeans(
                        (last, next, keys) -> check.objection(source(last), source(next), keys));
        replace(source(chosen.accepted()));
        applied.parsed.requireDocuments();
        for (Map.Entry<String, String> fault : applied.parsed.faults.entrySet()) {
            if (!chosen.reasons().containsKey(fault.getKey())) { // the rest of that key applies
                var why = new Objection(fault.getValue(), Stage.TRIAL);
                chosen = chosen.refusing(fault.getKey(), applied.keys, applied.keys, why);
            }
        }
        startedWith = chosen.accepted();
        if (start.hasRecord()
                && !ConfigState.difference(start.forConditions(), startedWith).isEmpty()) {
            imported.running.write(chosen); // if a condition fails this start, it spares the next
        }
        return chosen;
    }

    /// Called when the application is ready.
    public void recordStart() {
        readers.endStart();
        imported.started.write(new ConfigState(startedWith, List.of()));
    }

    /// The keys whose change is refused, each with its revision and the reason.
    public Map<String, String> refused() {
        return state.reasons();
    }

    /// The stored properties that have no effect, since an argument, a variable or a file overrides
    /// them.
    public Set<String> overridden() {
        return applied.overridden();
    }

    /// The keys whose change may need a restart. Each has a set of notes, and that is the only one.
    public Map<String, Set<String>> restartRequired() {
        Map<String, Set<String>> keys = new TreeMap<>();
        report.restartRequired().forEach(it -> keys.put(it, Set.of("may need a restart")));
        return keys;
    }

    @Override
    public void start() {
        if (!context.getBeansOfType(Store.class).isEmpty()) { // also creates lazy ones
            requireSameStore.run();
        }
        running = true;
        if (!subscribed) {
            subscribed = true;
            beans.started();
            readers.unrecorded(() ->
                    levels.follow(context, applied.withDependents(applied.getSource().keySet())));
            report.started(applied);
            if (!ParsedKeys.HAS_SPRING_CLOUD) {
                LOG.log(
                        INFO,
                        "Only the Environment follows changes. For beans too, add spring-cloud-context.");
            }
            imported.config.subscribe(keys -> follow());
        } else {
            follow();
        }
    }

    private void follow() {
        follow(imported.config.get(), FIRST_RETRY);
    }

    /// The record may fail for a passing reason, such as an election. So it is repeated until it
    /// succeeds or newer properties arrive.
    private void follow(List<Named> stored, Duration pause) {
        changing.lock();
        try {
            if (running && stored.equals(imported.config.get()) && !change(stored)) {
                Duration longer = Collections.min(List.of(pause.multipliedBy(2), LAST_RETRY));
                CompletableFuture.delayedExecutor(
                                pause.toMillis(), MILLISECONDS, Thread::startVirtualThread)
                        .execute(() -> follow(stored, longer));
            }
        } finally {
            changing.unlock();
        }
    }

    /// Applies what it can, and records that before it reports a refusal.
    ///
    /// @return false if the record is left for another attempt
    private boolean change(List<Named> stored) {
        var next = new AtomicReference<>(state);
        readers.unrecorded(() -> next.set(state.next(stored, start.excluding(this::attempt))));
        boolean isRecorded = imported.running.write(next.get());
        state = next.get();
        refused().forEach((key, why) -> LOG.log(WARNING, REFUSED, key, why));
        return isRecorded;
    }

    /// Gives the beans the next values, or returns why they keep the last ones.
    private Optional<Objection> attempt(List<Named> unused, List<Named> values, Set<String> keys) {
        ConfigSource last = applied;
        ConfigSource next = source(values);
        Optional<Objection> objection = check.objection(last, next, keys);
        if (objection.isPresent()) {
            return objection;
        }
        Set<String> touched = new HashSet<>();
        try {
            refresh.createRefreshScoped();
            apply(last, next, touched);
        } catch (Throwable e) {
            undo(last, keys, touched);
            return Optional.of(new Objection(ConfigRefusal.reason(e), Stage.REFRESH));
        }
        report.changed(last, next);
        return Optional.empty();
    }

    private void undo(ConfigSource last, Set<String> keys, Set<String> touched) {
        try {
            apply(applied, last, touched);
        } catch (Throwable e) {
            LOG.log(WARNING, "Not all beans are restored: " + ConfigRefusal.reason(e));
            refresh.doubt(keys);
        }
        report.update(last, Set.of());
    }

    private void apply(ConfigSource last, ConfigSource next, Set<String> touched) {
        replace(next);
        levels.follow(context, next.withDependents(next.difference(last)));
        refresh.follow(last, next, touched);
    }

    private void replace(ConfigSource next) {
        readers.supersede(applied);
        applied = next;
        List.copyOf(children).stream()
                .filter(it -> it.contains(ConfigSource.NAME))
                .forEach(it -> it.replace(ConfigSource.NAME, next));
        context.getEnvironment().getPropertySources().replace(ConfigSource.NAME, next);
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
