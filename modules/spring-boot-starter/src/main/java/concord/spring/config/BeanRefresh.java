package concord.spring.config;

import static java.lang.System.Logger.Level.DEBUG;
import static java.util.Comparator.comparingInt;
import static java.util.Objects.requireNonNull;

import concord.spring.config.Copies.Mode;
import concord.spring.config.Copies.Subject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.context.ConfigurableApplicationContext;

/// Updates the beans that a change concerns and that can follow it, and finds those that cannot.
final class BeanRefresh {

    private static final System.Logger LOG = System.getLogger("concord");
    private static final String BINDER =
            "org.springframework.boot.context.internalConfigurationPropertiesBinder";

    private final ConfigurableApplicationContext context;
    private final Beans beans;
    private final Readers readers;
    private final Map<String, Boolean> rebindable = new HashMap<>();

    BeanRefresh(ConfigurableApplicationContext context, Beans beans, Readers readers) {
        this.context = context;
        this.beans = beans;
        this.readers = readers;
    }

    /// Tries a change on copies of the beans, and throws if one of them rejects it.
    ///
    /// @return the update of the live beans, to run once the environment has the next properties
    Runnable prepare(ConfigSource last, ConfigSource next) {
        Set<String> changed = next.changesSince(last);
        for (String bean : beans.names()) {
            // Spring creates these late in the start, and until then their reads are unknown.
            if (beans.isRefreshScoped(bean)
                    && !beans.definition(bean).isLazyInit()
                    && !readers.versions.containsKey(bean)) {
                beans.factory.getBean(bean);
            }
        }
        List<String> concerned =
                beans.names().stream()
                        .filter(it -> !changed.isEmpty() && follows(it))
                        .filter(it ->
                                !read(inputs(it), changed).isEmpty()
                                        || (beans.isRefreshScoped(it) && beans.looksUp(it)))
                        .sorted(comparingInt(it -> inputs(it).size())) // dependencies first
                        .toList();
        List<Runnable> steps = new ArrayList<>();
        if (!last.getSource().keySet().containsAll(next.getSource().keySet())) {
            steps.add(this::renewBinder);
        }
        for (String bean : concerned) {
            var subject = new Subject(beans, readers, concerned, changed);
            if (beans.isRefreshScoped(bean) || !addRebinding(bean, next, steps)) {
                ConfigTrial.create(bean, subject, last, next, Mode.INITIALIZED);
            }
        }
        Set<String> announced = next.difference(last);
        if (ParsedKeys.HAS_SPRING_CLOUD && !announced.isEmpty()) {
            List<String> replaced = concerned.stream().filter(beans::isRefreshScoped).toList();
            steps.add(() -> SpringCloud.refresh(context, announced, replaced));
        }
        return () -> steps.forEach(Runnable::run);
    }

    /// Spring's binder remembers that a prefix had no properties, and from then on skips its bean
    /// unless that has a constructor without parameters. No public method makes it forget.
    private void renewBinder() {
        if (beans.factory.containsBean(BINDER)) {
            var fields = new DirectFieldAccessor(beans.factory.getBean(BINDER));
            if (fields.isWritableProperty("binder")) {
                fields.setPropertyValue("binder", null);
            }
        }
    }

    /// @return false if the rehearsal has failed, perhaps because the bean rejects the change
    private boolean addRebinding(String bean, ConfigSource next, List<Runnable> steps) {
        ConfigSource own = requireNonNull(readers.versions.get(bean));
        Set<String> changed = read(inputs(bean), next.changesSince(own));
        var copied =
                inputs(bean).stream().filter(it -> !read(inputs(it), changed).isEmpty()).toList();
        var subject = new Subject(beans, readers, copied, changed);
        try {
            if (!changed.isEmpty()) {
                Rebinding.rehearse(bean, subject, own, next)
                        .ifPresent(rebinding -> {
                            steps.add(() -> readers.versions.put(bean, next));
                            steps.add(rebinding);
                        });
            }
            return true;
        } catch (RuntimeException e) {
            LOG.log(DEBUG, "Cannot try to bind {0} again: {1}", bean, ConfigRefusal.reason(e));
            return false;
        }
    }

    /// A changed property that a bean has read before the change.
    ///
    /// @param keys the keys that have changed it
    record Outdated(String bean, String property, Set<String> keys) {}

    /// Finds all that waits for a restart.
    List<Outdated> outdated(ConfigSource now) {
        var changes = new IdentityHashMap<ConfigSource, Set<String>>(); // they all have one name
        List<Outdated> outdated = new ArrayList<>();
        List<String> all = new ArrayList<>(beans.names());
        all.removeIf(it -> !beans.factory.containsSingleton(it));
        all.add(Readers.START);
        for (String bean : all) {
            ConfigSource own = readers.versions.getOrDefault(bean, now);
            Set<String> changed = changes.computeIfAbsent(own, now::changesSince);
            for (String property : changed.isEmpty() ? changed : used(bean, changed)) {
                outdated.add(new Outdated(bean, property, now.keysChanging(property, own)));
            }
        }
        return outdated;
    }

    /// The properties among some whose values a bean may have kept.
    private Set<String> used(String bean, Set<String> changed) {
        if (!bean.equals(Readers.START) && follows(bean)) {
            return read(inputs(bean), changed);
        }
        Set<String> used = read(Set.of(bean), changed);
        for (String other : bean.equals(Readers.START) ? beans.names() : beans.dependencies(bean)) {
            Set<String> through = follows(other) ? read(inputs(other), changed) : Set.of();
            if (!through.isEmpty() && hasCopiedFrom(bean, other)) {
                used.addAll(through);
            }
        }
        return used;
    }

    /// A bean that was given another and has not kept it can only have copied its values. Spring
    /// Boot does so with its own properties.
    private boolean hasCopiedFrom(String bean, String other) {
        if (bean.equals(Readers.START)) {
            return !beans.isRefreshScoped(other)
                    && beans.type(other).getName().startsWith("org.springframework.boot.");
        }
        return !beans.keeps(bean, other);
    }

    private Set<String> read(Set<String> by, Set<String> properties) {
        Set<String> read = new TreeSet<>(properties);
        read.removeIf(property -> by.stream().noneMatch(it -> readers.hasRead(it, property)));
        return read;
    }

    /// A bean, and the following beans from which it may take values.
    private Set<String> inputs(String bean) {
        Set<String> found = new HashSet<>(Set.of(bean));
        for (var open = new ArrayDeque<>(found); !open.isEmpty(); ) {
            for (String other : beans.dependencies(open.remove())) {
                if ((beans.isRefreshScoped(bean) || follows(other)) && found.add(other)) {
                    open.add(other);
                }
            }
        }
        found.removeIf(it -> !follows(it));
        return found;
    }

    /// Whether a bean is of a kind that is replaced or bound again.
    private boolean follows(String bean) {
        return ParsedKeys.HAS_SPRING_CLOUD
                && (beans.isRefreshScoped(bean)
                        || (readers.versions.containsKey(bean)
                                && beans.factory.containsSingleton(bean)
                                && rebindable.computeIfAbsent(bean, this::isRebindable)));
    }

    private boolean isRebindable(String bean) {
        return beans.prefix(bean).isPresent()
                && !beans.isBoundByConstructor(bean)
                && !beans.isResource(bean)
                && SpringCloud.rebinds(context);
    }
}
