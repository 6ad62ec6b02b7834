package concord.spring;

import concord.core.recipe.LeaderWork;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;
import org.springframework.util.ReflectionUtils;

/// Hands the [WhileLeader] methods of all beans to the [Leader].
final class WhileLeaderMethods implements BeanPostProcessor {

    private final ConfigurableListableBeanFactory beans;

    /// A refresh initializes a bean again, which must not start its work a second time.
    private final Set<String> registered = ConcurrentHashMap.newKeySet();

    /// Neither must a second `@Bean` method that returns the same object.
    private final Set<Object> targets =
            Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

    WhileLeaderMethods(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        Set<Method> methods = of(AopProxyUtils.ultimateTargetClass(bean));
        if (methods.isEmpty()) {
            return bean;
        }
        if (!beans.containsBeanDefinition(name)
                || !beans.getMergedBeanDefinition(name).isSingleton()) {
            throw new IllegalStateException(
                    methods
                            + " is @WhileLeader, but the bean "
                            + name
                            + " is no singleton; move the method to one");
        }
        if (registered.add(name) && targets.add(target(bean))) {
            methods.forEach(method ->
                    beans.getBean(Leader.class).whileLeader(work(withoutAsync(bean), method)));
        }
        return bean;
    }

    private static Object target(Object bean) {
        Object inner = AopProxyUtils.getSingletonTarget(bean);
        return inner == null ? bean : target(inner);
    }

    /// The annotated methods of a class.
    static Set<Method> of(Class<?> type) {
        ReflectionUtils.MethodFilter isAnnotated =
                it -> AnnotatedElementUtils.hasAnnotation(it, WhileLeader.class);
        return AnnotationUtils.isCandidateClass(type, WhileLeader.class)
                ? MethodIntrospector.selectMethods(type, isAnnotated)
                : Set.of();
    }

    /// On an executor's thread, the work would outlast the leadership. All other advice stays.
    private static Object withoutAsync(Object bean) {
        if (!(bean instanceof Advised proxy)
                || Stream.of(proxy.getAdvisors())
                        .noneMatch(AsyncAnnotationAdvisor.class::isInstance)) {
            return bean;
        }
        var direct = new ProxyFactory(proxy.getProxiedInterfaces());
        direct.setTargetSource(proxy.getTargetSource());
        direct.setProxyTargetClass(proxy.isProxyTargetClass());
        direct.setExposeProxy(proxy.isExposeProxy());
        Stream.of(proxy.getAdvisors())
                .filter(it -> !(it instanceof AsyncAnnotationAdvisor))
                .forEach(direct::addAdvisor);
        return direct.getProxy(bean.getClass().getClassLoader());
    }

    private static LeaderWork work(Object bean, Method method) {
        List<Class<?>> parameters = List.of(method.getParameterTypes());
        if (!parameters.isEmpty() && !parameters.equals(List.of(long.class))) {
            throw new IllegalStateException(
                    method
                            + " is @WhileLeader, so it must take no parameter, or the fencing token as a long");
        }
        Method invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
        ReflectionUtils.makeAccessible(invocable);
        return token -> {
            try {
                invocable.invoke(bean, parameters.isEmpty() ? new Object[0] : new Object[] {token});
            } catch (ReflectiveOperationException e) {
                ReflectionUtils.handleReflectionException(e);
            }
        };
    }
}
