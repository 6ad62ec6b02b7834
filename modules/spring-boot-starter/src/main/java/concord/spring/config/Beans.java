package concord.spring.config;

import static java.util.Objects.requireNonNullElse;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindMethod;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/// Answers questions about the application's beans, without creating any.
final class Beans {

    private static final String NEVER_REFRESHABLE = "spring.cloud.refresh.never-refreshable";

    /// The length of the chain of fields through which a bean may keep another.
    private static final int REFERENCE_DEPTH = 4;

    final DefaultListableBeanFactory factory;
    private final Environment environment;
    private final Map<String, Optional<String>> prefixes = new ConcurrentHashMap<>();

    Beans(ConfigurableApplicationContext context) {
        this.factory = (DefaultListableBeanFactory) context.getBeanFactory();
        this.environment = context.getEnvironment();
    }

    /// The names of all beans. That of a scoped bean is its target's, not its proxy's.
    List<String> names() {
        return Stream.of(factory.getBeanDefinitionNames())
                .filter(it -> target(it).equals(it))
                .toList();
    }

    /// The bean behind a scoped proxy, or else the bean itself.
    String target(String bean) {
        String target = ScopedProxyUtils.getTargetBeanName(bean);
        return factory.containsBeanDefinition(target) ? target : bean;
    }

    /// The name under which a bean is injected.
    static String exposed(String bean) {
        return ScopedProxyUtils.isScopedTarget(bean)
                ? ScopedProxyUtils.getOriginalBeanName(bean)
                : bean;
    }

    RootBeanDefinition definition(String bean) {
        return (RootBeanDefinition) factory.getMergedBeanDefinition(bean);
    }

    /// A singleton without its proxy, if it exists.
    Optional<Object> instance(String bean) {
        return Optional.ofNullable(
                        factory.containsSingleton(bean) ? factory.getSingleton(bean) : null)
                .map(it -> requireNonNullElse(AopProxyUtils.getSingletonTarget(it), it));
    }

    Class<?> type(String bean) {
        Class<?> type =
                instance(bean)
                        .<Class<?>>map(Object::getClass)
                        .orElseGet(() ->
                                requireNonNullElse(factory.getType(bean, false), Object.class));
        return ClassUtils.getUserClass(type);
    }

    List<Method> methods(String bean) {
        try {
            return List.of(ReflectionUtils.getAllDeclaredMethods(type(bean)));
        } catch (LinkageError | IllegalStateException e) {
            return List.of(); // the class names an optional library that is absent
        }
    }

    /// The factory method of a bean, or else the constructors of its class.
    List<Executable> creators(String bean) {
        Method method = definition(bean).getResolvedFactoryMethod();
        return method != null ? List.of(method) : List.of(type(bean).getDeclaredConstructors());
    }

    /// The prefix of a `@ConfigurationProperties` bean.
    Optional<String> prefix(String bean) {
        return prefixes.computeIfAbsent(bean, this::findPrefix);
    }

    private Optional<String> findPrefix(String bean) {
        return Stream.<AnnotatedElement>concat(
                        Stream.ofNullable(definition(bean).getResolvedFactoryMethod()),
                        Stream.of(type(bean)))
                .flatMap(it ->
                        Stream.ofNullable(
                                AnnotationUtils.findAnnotation(it, ConfigurationProperties.class)))
                .map(ConfigurationProperties::prefix)
                .findFirst();
    }

    /// Forgets what the declared types have shown, since an instance may be of a subclass.
    void started() {
        prefixes.values().removeIf(Optional::isEmpty);
    }

    boolean isBoundByConstructor(String bean) {
        return definition(bean).getAttribute(BindMethod.class.getName()) == BindMethod.VALUE_OBJECT;
    }

    boolean isRefreshScoped(String bean) {
        return "refresh".equals(definition(bean).getScope());
    }

    /// Whether a bean is something like a connection pool, which must be set up only once.
    boolean isResource(String bean) {
        Class<?> type = type(bean);
        var never =
                List.of(environment.getProperty(NEVER_REFRESHABLE, String[].class, new String[0]));
        return AutoCloseable.class.isAssignableFrom(type)
                || factory.isFactoryBean(bean)
                || never.contains(bean)
                || never.contains(type.getName());
    }

    /// Whether a bean can get properties or beans in a way that its creation does not show.
    boolean looksUp(String bean) {
        var given = creators(bean).stream().flatMap(it -> Stream.of(it.getParameterTypes()));
        var kept =
                Stream.concat(Stream.of(bean), dependencies(bean).stream())
                        .flatMap(this::fieldTypes);
        return fieldTypes(bean).anyMatch(PropertyResolver.class::isAssignableFrom)
                || Stream.concat(given, kept)
                        .anyMatch(it ->
                                BeanFactory.class.isAssignableFrom(it)
                                        || ObjectFactory.class.isAssignableFrom(it));
    }

    private Stream<Class<?>> fieldTypes(String bean) {
        return BeanState.fields(type(bean)).stream().map(Field::getType);
    }

    /// Whether a singleton still refers to the bean that it was given, and so can ask it again.
    boolean keeps(String bean, String given) {
        boolean isReplaced = isRefreshScoped(given) && exposed(given).equals(given); // no proxy
        return !isReplaced
                && BeanState.refersTo(
                        instance(bean).orElse(null),
                        factory.getBean(exposed(given)),
                        REFERENCE_DEPTH);
    }

    /// Whether a bean needs no other, so that a starting instance can copy it as a running one
    /// does.
    boolean standsAlone(String bean) {
        return definition(bean).getFactoryMethodName() == null && dependencies(bean).isEmpty();
    }

    /// The beans that were injected into a bean, or into the class that has its `@Bean` method.
    List<String> dependencies(String bean) {
        String owner = definition(bean).getFactoryBeanName();
        return Stream.of(bean, exposed(bean), owner == null ? bean : owner)
                .distinct()
                .flatMap(it -> Stream.of(factory.getDependenciesForBean(it)))
                .filter(factory::containsBeanDefinition)
                .map(this::target)
                .toList();
    }
}
