package concord.spring.config;

import static java.lang.System.Logger.Level.DEBUG;

import concord.spring.config.Copies.Mode;
import concord.spring.config.Copies.Subject;
import java.beans.PropertyDescriptor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.util.CollectionUtils;
import org.springframework.util.ReflectionUtils;

/// Binds a `@ConfigurationProperties` bean again in place. The binder only sets the properties that
/// exist, so the bean first gets all that differs in a newly bound copy.
///
/// @param model the copy, which is bound and not initialized
/// @param paths the JavaBean properties to take from it
record Rebinding(String bean, Object model, List<String> paths) {

    private static final System.Logger LOG = System.getLogger("concord");
    private static final int DEPTH = 8;

    /// Rebinds a copy that has the last properties, and compares it with one that starts with the
    /// next.
    ///
    /// @return what to do to the live bean, or nothing if it would then differ from a fresh one
    static Optional<Runnable> rehearse(
            String bean, Subject subject, ConfigSource last, ConfigSource next) {
        return rehearse(bean, subject, last, next, true)
                .or(() -> rehearse(bean, subject, last, next, false));
    }

    /// @param undoesInit whether to also reset the properties that init methods have set. Some
    ///   beans need that, while others would take such a value for the user's.
    private static Optional<Runnable> rehearse(
            String bean,
            Subject subject,
            ConfigSource last,
            ConfigSource next,
            boolean undoesInit) {
        try (var after = new TrialContext(subject, next, Mode.INITIALIZED);
                var before = new TrialContext(subject, last, Mode.INITIALIZED)) {
            Object fresh = after.getBean(bean);
            Object old = before.getBean(bean);
            if (!updateInputs(bean, subject, before, after)) {
                return Optional.empty();
            }
            var changing = new BeanState(fresh, old, after.created()).different;
            if (changing.isEmpty()
                    && subject.changed().stream()
                            .noneMatch(it -> subject.readers().hasRead(bean, it))) {
                return Optional.of(() -> {}); // it only refers to a bean that changes
            }
            Object model = model(bean, subject, next);
            List<String> paths = paths(old, undoesInit ? model : fresh, before.created(), DEPTH);
            new Rebinding(bean, model, paths).apply(old, after.getBeanFactory());

            var wrong = new BeanState(fresh, old, after.created()).different;
            // A number that does not depend on the change counts initializations, or the like.
            wrong.entrySet()
                    .removeIf(it ->
                            Number.class.isAssignableFrom(it.getValue())
                                    && !changing.containsKey(it.getKey()));
            if (!wrong.isEmpty()) { // times and random ids also differ between two starts
                try (var again = new TrialContext(subject, next, Mode.INITIALIZED)) {
                    wrong.keySet()
                            .removeAll(
                                    new BeanState(fresh, again.getBean(bean), after.created())
                                            .different.keySet());
                }
            }
            if (!wrong.isEmpty()) {
                LOG.log(
                        DEBUG,
                        "Bound again, {0} would differ from a new bean in {1}",
                        bean,
                        wrong.keySet());
                return Optional.empty();
            }
            var real = new Rebinding(bean, model(bean, subject, next), paths);
            return subject.beans()
                    .instance(bean)
                    .map(live -> () -> real.apply(live, subject.beans().factory));
        }
    }

    /// Gives the old copies of a bean's inputs their new state, as the live ones get it first.
    ///
    /// @return false if the bean's `@Bean` method may have taken values from a live input instead
    private static boolean updateInputs(
            String bean, Subject subject, TrialContext before, TrialContext after) {
        for (String input : subject.copied()) {
            if (!input.equals(bean) && before.containsLocalBean(input)) {
                BeanState.overwrite(before.getBean(input), after.getBean(input));
            } else if (subject.beans().dependencies(bean).contains(input)
                    && !subject.beans().keeps(bean, input)) {
                return false;
            }
        }
        return true;
    }

    private static Object model(String bean, Subject subject, ConfigSource next) {
        try (var context = new TrialContext(subject, next, Mode.BOUND)) {
            return context.getBean(bean);
        }
    }

    /// Finds the properties that differ between two copies. The live bean keeps all others, even if
    /// the application has set them since its creation.
    private static List<String> paths(Object old, Object model, List<Object> beans, int depth) {
        List<String> paths = new ArrayList<>();
        for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(old.getClass())) {
            String name = property.getName();
            boolean isWritable = property.getWriteMethod() != null;
            if (!isWritable && ReflectionUtils.findField(old.getClass(), name) == null) {
                continue; // the getter computes something
            }
            Object from = get(old, name);
            Object to = get(model, name);
            if (CollectionUtils.containsInstance(beans, from)
                    || new BeanState(from, to, beans).different.isEmpty()) {
                continue;
            }
            if (from instanceof Map || from instanceof Collection) {
                paths.add(name);
            } else if (from != null
                    && to != null
                    && depth > 0
                    && from.getClass() == to.getClass()
                    && (!isWritable || BeanState.hasSetters(from))) {
                paths(from, to, beans, depth - 1).forEach(it -> paths.add(name + "." + it));
            } else if (isWritable) {
                paths.add(name);
            }
        }
        return paths;
    }

    private static @Nullable Object get(Object bean, String path) {
        try {
            return new BeanWrapperImpl(bean).getPropertyValue(path);
        } catch (BeansException e) {
            return null; // it has no getter, or that needs an initialized bean
        }
    }

    private void apply(Object target, AutowireCapableBeanFactory factory) {
        factory.destroyBean(target);
        var properties = new BeanWrapperImpl(target);
        for (String path : paths) {
            try {
                if (properties.isWritableProperty(path)) {
                    properties.setPropertyValue(path, get(model, path));
                }
                // There is no setter, or it only adds.
                if (!Objects.equals(get(target, path), get(model, path))) {
                    refill(get(target, path), get(model, path));
                }
            } catch (BeansException | UnsupportedOperationException e) {
                // The binder may still set it, and otherwise the rehearsal shows the difference.
            }
        }
        factory.initializeBean(target, bean);
    }

    /// A map keeps its entries meanwhile, unless their order changes.
    @SuppressWarnings("unchecked") // both are values of one property
    private static void refill(@Nullable Object container, @Nullable Object content) {
        if (container instanceof Map<?, ?> map && content instanceof Map<?, ?> entries) {
            map.keySet().retainAll(entries.keySet());
            if (map instanceof LinkedHashMap
                    && !entries.keySet().stream()
                            .limit(map.size())
                            .toList()
                            .equals(new ArrayList<>(map.keySet()))) {
                map.clear();
            }
            ((Map<Object, Object>) map).putAll(entries);
        } else if (container instanceof Collection<?> all
                && content instanceof Collection<?> elements) {
            all.clear();
            ((Collection<Object>) all).addAll(elements);
        }
    }
}
