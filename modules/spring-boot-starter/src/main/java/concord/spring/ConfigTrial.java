package concord.spring;

import static java.util.Objects.requireNonNull;

import concord.core.recipe.ConfigValues.Named;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.InstantiationAwareBeanPostProcessor;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.boot.context.properties.ConstructorBound;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySources;
import org.springframework.util.ClassUtils;

/// Tries properties against what will bind them at the next start, without touching any bean.
final class ConfigTrial implements InstantiationAwareBeanPostProcessor {

    private final ConfigurableEnvironment environment;
    private final DefaultListableBeanFactory beans;
    private final Map<String, List<Placeholder>> placeholders = new ConcurrentHashMap<>();

    ConfigTrial(ConfigurableApplicationContext context) {
        this.environment = context.getEnvironment();
        this.beans = (DefaultListableBeanFactory) context.getBeanFactory();
    }

    /// Fails the creation of a singleton before Spring does, whose message would quote the value.
    @Override
    public @Nullable Object postProcessBeforeInstantiation(Class<?> type, String bean) {
        if (beans.containsBeanDefinition(bean) && beans.getBeanDefinition(bean).isSingleton()) {
            for (Placeholder it : placeholders(bean)) {
                List<Named> keys = new ConfigFailure(environment).keysBehind(it.text());
                if (!keys.isEmpty() && !it.fits(beans)) {
                    throw new ConfigRefusal(it.need(), keys);
                }
            }
        }
        return null;
    }

    private List<Placeholder> placeholders(String bean) {
        return placeholders.computeIfAbsent(bean, it -> Placeholder.of(it, beans));
    }

    /// Throws if the next start would fail with these properties. A check that also fails with the
    /// current ones does not count, since it cannot be like the real start.
    void check(ConfigSource next, Set<String> changed) {
        var sources = new MutablePropertySources(environment.getPropertySources());
        sources.replace(ConfigSource.NAME, next);
        ConfigurableEnvironment trial = new AbstractEnvironment(sources) {};
        ConfigurationPropertySources.attach(trial);
        LogLevels.of(Binder.get(trial));
        List<ConfigurationPropertyName> affected = affected(changed, sources);
        for (String bean : beans.getBeanDefinitionNames()) {
            for (Placeholder it : placeholders(bean)) {
                String before = environment.resolvePlaceholders(it.text());
                boolean differs = !trial.resolvePlaceholders(it.text()).equals(before);
                if (differs && !it.fits(factory(trial)) && it.fits(factory(environment))) {
                    throw new ConfigRefusal(it.need(), List.of());
                }
            }
            var bound = beans.findAnnotationOnBean(bean, ConfigurationProperties.class, false);
            var prefix = bound == null ? null : PropertyNames.parse(bound.prefix());
            if (prefix != null && affected.stream().anyMatch(prefix::isAncestorOf)) {
                RuntimeException failure = bind(bean, trial);
                if (failure != null && bind(bean, environment) == null) {
                    throw failure;
                }
            }
        }
    }

    /// A property with a placeholder may change with any other.
    private List<ConfigurationPropertyName> affected(Set<String> changed, PropertySources sources) {
        Set<String> names = new HashSet<>(changed);
        for (var source : sources) {
            if (source instanceof EnumerablePropertySource<?> listed) {
                Stream.of(listed.getPropertyNames())
                        .filter(it -> String.valueOf(source.getProperty(it)).contains("${"))
                        .forEach(names::add);
            }
        }
        return names.stream().map(PropertyNames::parse).toList();
    }

    /// An empty factory with the application's converters and other properties.
    private DefaultListableBeanFactory factory(Environment with) {
        var factory = new DefaultListableBeanFactory(beans);
        factory.copyConfigurationFrom(beans);
        factory.getBeanPostProcessors().clear();
        factory.addEmbeddedValueResolver(with::resolveRequiredPlaceholders);
        return factory;
    }

    /// Binds and validates a new instance in a context of its own, and returns the failure.
    private @Nullable RuntimeException bind(String bean, ConfigurableEnvironment with) {
        var original = (RootBeanDefinition) beans.getMergedBeanDefinition(bean);
        try (var scratch = new GenericApplicationContext(factory(with))) {
            scratch.setEnvironment(with);
            scratch.setClassLoader(beans.getBeanClassLoader());
            ConfigurationPropertiesBindingPostProcessor.register(scratch);
            scratch.refresh();
            Class<?> type = ClassUtils.getUserClass(requireNonNull(beans.getType(bean, false)));
            if (original.getAttribute(BindMethod.class.getName()) == BindMethod.VALUE_OBJECT) {
                ConstructorBound.from(scratch, bean, type);
            } else {
                // The binder looks for the prefix on the factory method.
                var copy = new RootBeanDefinition(type);
                copy.setResolvedFactoryMethod(original.getResolvedFactoryMethod());
                scratch.registerBeanDefinition(bean, copy);
                scratch.getBean(ConfigurationPropertiesBindingPostProcessor.class)
                        .postProcessBeforeInitialization(BeanUtils.instantiateClass(type), bean);
            }
            return null;
        } catch (RuntimeException e) {
            // The new instance lacks what a factory method would set, so then only its types count.
            boolean hasWrongType = ConfigRefusal.cause(e, ConversionException.class) != null;
            return hasWrongType || original.getResolvedFactoryMethod() == null ? e : null;
        }
    }
}
