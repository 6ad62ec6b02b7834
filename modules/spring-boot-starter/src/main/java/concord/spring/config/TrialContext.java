package concord.spring.config;

import static java.util.Comparator.comparingInt;

import concord.spring.config.Copies.Mode;
import concord.spring.config.Copies.Subject;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.AutowiredAnnotationBeanPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindingPostProcessor;
import org.springframework.context.annotation.CommonAnnotationBeanPostProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.objenesis.SpringObjenesis;

/// Creates copies of some beans from their definitions, with other properties. The application
/// never sees a copy: it is not injected, scheduled or proxied, and its events go nowhere.
///
/// This context is never refreshed, because that would clear Spring's caches in the whole JVM.
final class TrialContext extends GenericApplicationContext {

    /// The application's post-processors that only inject something. Copies get no others.
    private static final String INJECTORS =
            "PersistenceAnnotationBeanPostProcessor|.*ServletContextAwareProcessor";

    private final Copies copies;

    TrialContext(Subject subject, ConfigSource properties, Mode mode) {
        super(new Copies(subject, mode));
        copies = (Copies) getDefaultListableBeanFactory();
        setEnvironment(properties.environment());
        setClassLoader(copies.beans.factory.getBeanClassLoader());
        copies.copyConfigurationFrom(copies.beans.factory);
        copies.getBeanPostProcessors()
                .removeIf(it ->
                        mode == Mode.BEFORE_START
                                || !it.getClass().getSimpleName().matches(INJECTORS));
        prepareBeanFactory(copies);
        initMessageSource();
        copies.addEmbeddedValueResolver(getEnvironment()::resolveRequiredPlaceholders);
        ConfigurationPropertiesBindingPostProcessor.register(this);
        copies.addBeanPostProcessor(
                getBean(
                        ConfigurationPropertiesBindingPostProcessor.BEAN_NAME,
                        BeanPostProcessor.class));
        var lifecycle = new CommonAnnotationBeanPostProcessor();
        if (mode != Mode.INITIALIZED) {
            lifecycle.setInitAnnotationType(Override.class); // which no class retains
        }
        var injection = new AutowiredAnnotationBeanPostProcessor();
        lifecycle.setBeanFactory(copies);
        injection.setBeanFactory(copies);
        copies.addBeanPostProcessors(List.of(lifecycle, injection));
    }

    /// Binds an instance of a bean's class that has neither its dependencies nor what its `@Bean`
    /// method sets.
    void bindBlank(String bean) {
        Class<?> type = copies.beans.type(bean);
        Object blank;
        try {
            Constructor<?> plainest =
                    Collections.min(
                            List.of(type.getDeclaredConstructors()),
                            comparingInt(Constructor::getParameterCount));
            blank = BeanUtils.instantiateClass(plainest, new Object[plainest.getParameterCount()]);
        } catch (BeanInstantiationException e) {
            blank = new SpringObjenesis().newInstance(type);
        }
        copies.define(bean);
        copies.initializeBean(blank, bean);
    }

    /// The copies so far.
    List<Object> created() {
        return copies.created;
    }

    @Override
    public <T> Map<String, T> getBeansOfType(@Nullable Class<T> type) {
        return getAll(copies.beans.factory.getBeanNamesForType(type), type);
    }

    @Override
    public Map<String, Object> getBeansWithAnnotation(Class<? extends Annotation> type) {
        return getAll(copies.beans.factory.getBeanNamesForAnnotation(type), Object.class);
    }

    private <T> Map<String, T> getAll(String[] names, @Nullable Class<T> type) {
        Map<String, T> all = new LinkedHashMap<>();
        for (String name : names) {
            all.put(name, copies.doGetBean(name, type, null, false));
        }
        return all;
    }

    @Override
    protected void assertBeanFactoryActive() {}

    @Override
    public void close() {
        if (copies.mode == Mode.INITIALIZED) {
            destroyBeans();
        }
    }
}
