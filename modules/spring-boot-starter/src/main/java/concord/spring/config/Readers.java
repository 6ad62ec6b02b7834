package concord.spring.config;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.metrics.ApplicationStartup;
import org.springframework.core.metrics.StartupStep;

/// Records which properties each bean asks for while it is created. That covers every way of
/// reading one: binding, `@Value`, `@Scheduled`, nested placeholders and the `Environment`.
///
/// It follows Spring's startup steps, since no post-processor sees both ends of every creation.
final class Readers implements ApplicationStartup {

    /// Stands for all that reads properties outside a bean while the context starts.
    static final String START = "the application's start";

    private final ConfigurableListableBeanFactory beans;
    private final ApplicationStartup original;
    private final Supplier<ConfigSource> applied;
    private final ThreadLocal<@Nullable String> current = new ThreadLocal<>();
    private final Map<String, Set<ConfigurationPropertyName>> names = new ConcurrentHashMap<>();

    /// The properties with which each bean was created, or last bound.
    final Map<String, ConfigSource> versions = new ConcurrentHashMap<>();

    Readers(ConfigurableListableBeanFactory beans, Supplier<ConfigSource> applied) {
        this.beans = beans;
        this.original = beans.getApplicationStartup();
        this.applied = applied;
    }

    /// Begins to record, on the thread that starts the context.
    void beginStart() {
        beans.setApplicationStartup(this);
        enter(START);
    }

    void endStart() {
        current.remove();
    }

    private void enter(String reader) {
        current.set(reader);
        versions.computeIfAbsent(reader, it -> applied.get());
    }

    /// Notes that this thread asks for a property, which need not exist.
    void read(String property) {
        String reader = current.get();
        if (reader != null) {
            names.computeIfAbsent(reader, it -> ConcurrentHashMap.newKeySet())
                    .add(Names.parse(property));
        }
    }

    /// Attributes the reads of some work to a bean, or to none.
    <T> T as(@Nullable String reader, Supplier<T> work) {
        String outer = current.get();
        current.set(reader);
        try {
            return work.get();
        } finally {
            current.set(outer);
        }
    }

    /// Whether a bean has asked for a property, or for the map or list that contains it.
    boolean hasRead(String reader, String property) {
        Set<ConfigurationPropertyName> read = names.get(reader);
        return read != null && Names.isWithin(read, property);
    }

    @Override
    public StartupStep start(String name) {
        StartupStep step = original.start(name);
        return name.equals("spring.beans.instantiate") ? new Creation(step) : step;
    }

    private final class Creation implements StartupStep {

        private final StartupStep step;
        private final @Nullable String outer = current.get();

        Creation(StartupStep step) {
            this.step = step;
        }

        /// A prototype counts as part of the bean that receives it.
        @Override
        public StartupStep tag(String key, String value) {
            if (key.equals("beanName")
                    && beans.containsBeanDefinition(value)
                    && !beans.getBeanDefinition(value).isPrototype()) {
                enter(value);
            }
            step.tag(key, value);
            return this;
        }

        @Override
        public StartupStep tag(String key, Supplier<String> value) {
            step.tag(key, value);
            return this;
        }

        @Override
        public void end() {
            current.set(outer);
            step.end();
        }

        @Override
        public String getName() {
            return step.getName();
        }

        @Override
        public long getId() {
            return step.getId();
        }

        @Override
        public @Nullable Long getParentId() {
            return step.getParentId();
        }

        @Override
        public Tags getTags() {
            return step.getTags();
        }
    }
}
