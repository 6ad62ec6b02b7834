package concord.spring.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactoryAware;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.boot.context.properties.ConstructorBound;
import org.springframework.util.CollectionUtils;

/// The bean factory of a trial. It decides which beans are copied, and keeps the copies apart from
/// the live ones.
@SuppressWarnings("serial") // it has no serialization id, so Spring refuses to serialize it
final class Copies extends DefaultListableBeanFactory {

    /// How far a copy is set up.
    enum Mode {
        /// It is bound. No other bean is created for it, since their values are not chosen yet.
        BEFORE_START,
        /// It is bound.
        BOUND,
        /// It is also initialized, and destroyed with this context.
        INITIALIZED
    }

    /// Says that a bean cannot be copied without harm.
    static final class NoCopy extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /// What all trials of one change have in common.
    ///
    /// @param copied the beans to copy; the application supplies the others
    /// @param changed the properties that change
    record Subject(Beans beans, Readers readers, Collection<String> copied, Set<String> changed) {}

    private final Subject subject;
    final Beans beans;
    final Mode mode;
    final List<Object> created = new ArrayList<>();

    /// The configuration classes that are copied only for their `@Bean` methods, because they do
    /// not exist yet or refer to a copied bean. They are neither initialized nor destroyed.
    private final Set<String> owners = new HashSet<>();

    /// False while a copy is bound, which needs the application's converters and validators.
    private boolean isInjecting;

    Copies(Subject subject, Mode mode) {
        super(subject.beans.factory);
        this.subject = subject;
        this.beans = subject.beans;
        this.mode = mode;
    }

    @Override
    protected <T> T doGetBean(
            String name,
            @Nullable Class<T> type,
            @Nullable Object @Nullable [] arguments,
            boolean typeCheckOnly) {
        String bean = beans.target(name);
        if (!containsLocalBean(bean) && beans.factory.containsBeanDefinition(bean)) {
            boolean isMissing = isInjecting && isMissing(bean);
            if (subject.copied.contains(bean) || (isMissing && beans.prefix(bean).isPresent())) {
                requireHarmless(bean);
                define(bean);
            } else if (isMissing) {
                throw new NoCopy();
            }
        }
        return super.doGetBean(
                containsLocalBean(bean) ? bean : name, type, arguments, typeCheckOnly);
    }

    private boolean isMissing(String bean) {
        return mode == Mode.BEFORE_START && !beans.factory.containsSingleton(bean);
    }

    /// A copy that is only bound is never closed, and an interface may hide a resource.
    private void requireHarmless(String bean) {
        if (mode != Mode.INITIALIZED
                && !beans.standsAlone(bean)
                && !beans.isBoundByConstructor(bean)
                && (beans.isResource(bean) || beans.type(bean).isInterface())) {
            throw new NoCopy();
        }
    }

    void define(String bean) {
        RootBeanDefinition copy = beans.definition(bean).cloneBeanDefinition();
        copy.setScope(SCOPE_SINGLETON);
        copy.setDependsOn();
        if (beans.isBoundByConstructor(bean)) {
            copy.setInstanceSupplier(() ->
                    injecting(false, () -> ConstructorBound.from(this, bean, beans.type(bean))));
        }
        registerBeanDefinition(bean, copy);
        Optional.ofNullable(copy.getFactoryBeanName())
                .map(beans::target)
                .filter(it -> !containsLocalBean(it) && !subject.copied.contains(it))
                .filter(it ->
                        isMissing(it)
                                || !Collections.disjoint(beans.dependencies(it), subject.copied))
                .filter(owners::add)
                .ifPresent(this::define);
    }

    @Override
    protected boolean requiresDestruction(Object copy, RootBeanDefinition definition) {
        return CollectionUtils.containsInstance(created, copy)
                && super.requiresDestruction(copy, definition);
    }

    @Override
    protected Object createBean(
            String bean, RootBeanDefinition definition, @Nullable Object @Nullable [] arguments) {
        return definition.isPrototype() // such as a validator
                ? super.createBean(bean, definition, arguments)
                : subject.readers.as(
                        bean,
                        () ->
                                injecting(
                                        definition.getRole() != BeanDefinition.ROLE_INFRASTRUCTURE,
                                        () -> super.createBean(bean, definition, arguments)));
    }

    @Override
    protected Object initializeBean(
            String bean, Object copy, @Nullable RootBeanDefinition definition) {
        if (mode == Mode.INITIALIZED && owners.contains(bean)) {
            if (copy instanceof BeanFactoryAware configuration) {
                configuration.setBeanFactory(this);
            }
            return copy;
        }
        if (subject.copied.contains(bean) && !beans.isBoundByConstructor(bean)) {
            beans.instance(bean).ifPresent(live -> requireApart(bean, copy, live));
        }
        created.add(copy);
        return injecting(false, () -> super.initializeBean(bean, copy, definition));
    }

    /// Binding must not reach the live bean through an object that both have.
    private void requireApart(String bean, Object copy, Object live) {
        List<String> paths = new BeanState(copy, live, created).shared;
        var shared =
                paths.stream().map(it -> Names.parse(beans.prefix(bean).orElse("") + it)).toList();
        if (paths.contains("")
                || subject.changed.stream().anyMatch(it -> Names.isWithin(shared, it))) {
            throw new NoCopy();
        }
    }

    @Override
    protected void invokeInitMethods(
            String bean, Object copy, @Nullable RootBeanDefinition definition) throws Throwable {
        if (mode == Mode.INITIALIZED
                || copy instanceof ConfigurationPropertiesBindingPostProcessor) {
            super.invokeInitMethods(bean, copy, definition);
        }
    }

    private Object injecting(boolean now, Supplier<Object> work) {
        boolean before = isInjecting;
        isInjecting = now;
        try {
            return work.get();
        } finally {
            isInjecting = before;
        }
    }
}
