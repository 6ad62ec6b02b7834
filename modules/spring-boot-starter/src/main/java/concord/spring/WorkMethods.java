package concord.spring;

import concord.core.Store;
import concord.core.recipe.LeaderWork;
import concord.core.recipe.Partition;
import concord.core.recipe.PartitionWork;
import concord.core.recipe.Partitions;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.AsyncAnnotationAdvisor;
import org.springframework.util.ReflectionUtils;

/// Hands the [WhileLeader] and [WhileOwner] methods of all beans to the [WorkLifecycle].
final class WorkMethods implements BeanPostProcessor {

    private static final List<Class<? extends Annotation>> ANNOTATIONS =
            List.of(WhileLeader.class, WhileOwner.class);

    private final ConfigurableListableBeanFactory beans;

    /// A refresh initializes a bean again, which must not start its work a second time.
    private final Set<String> registered = ConcurrentHashMap.newKeySet();

    /// Neither must a second `@Bean` method that returns the same object.
    private final Set<Object> targets =
            Collections.synchronizedSet(Collections.newSetFromMap(new IdentityHashMap<>()));

    WorkMethods(ConfigurableListableBeanFactory beans) {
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
                            + " is @WhileLeader or @WhileOwner, but the bean "
                            + name
                            + " is no singleton; move the method to one");
        }
        if (registered.add(name) && targets.add(target(bean))) {
            methods.forEach(method -> add(withoutAsync(bean), method));
        }
        return bean;
    }

    private void add(Object bean, Method method) {
        refuseIfDeferred(method);
        WorkLifecycle lifecycle = beans.getBean(WorkLifecycle.class);
        if (AnnotatedElementUtils.hasAnnotation(method, WhileLeader.class)) {
            lifecycle.whileLeader(leaderWork(bean, method));
        }
        WhileOwner owner = AnnotatedElementUtils.findMergedAnnotation(method, WhileOwner.class);
        if (owner != null) {
            Environment environment = beans.getBean(Environment.class);
            String group = environment.resolveRequiredPlaceholders(owner.group());
            var partitions =
                    new Partitions(
                            beans.getBean(Store.class),
                            group,
                            owner.partitions(),
                            LocksAutoConfiguration.ttl(environment));
            lifecycle.whileOwner(
                    partitions,
                    () -> beans.getBean(Scope.class).claimGroup(group),
                    partitionWork(bean, method));
        }
    }

    /// A result such as a `Mono` or a future stands for work that runs later, or on other threads.
    /// Cancelling it does not tell when that work has ended, so it could outlast its hold. Each
    /// library has its own such types, but all of them are abstract or are a `Future`.
    private static void refuseIfDeferred(Method method) {
        Class<?> type = method.getReturnType();
        boolean isData =
                type.isPrimitive()
                        || BeanUtils.isSimpleProperty(type)
                        || Collection.class.isAssignableFrom(type)
                        || Map.class.isAssignableFrom(type);
        boolean isDeferred =
                Modifier.isAbstract(type.getModifiers())
                        || type == Object.class
                        || Stream.of(Future.class, Runnable.class, Flow.Publisher.class)
                                .anyMatch(it -> it.isAssignableFrom(type));
        if (isDeferred && !isData) {
            throw new IllegalStateException(
                    method
                            + " is @WhileLeader or @WhileOwner, but its result may stand for work"
                            + " that runs after it has returned. Return void, and wait for the work"
                            + " inside the method, as with block(), blockLast() or runBlocking, which"
                            + " cancel it at an interrupt");
        }
    }

    private static Object target(Object bean) {
        Object inner = AopProxyUtils.getSingletonTarget(bean);
        return inner == null ? bean : target(inner);
    }

    /// The annotated methods of a class.
    static Set<Method> of(Class<?> type) {
        ReflectionUtils.MethodFilter isAnnotated =
                it ->
                        ANNOTATIONS.stream()
                                .anyMatch(each -> AnnotatedElementUtils.hasAnnotation(it, each));
        return AnnotationUtils.isCandidateClass(type, ANNOTATIONS)
                ? MethodIntrospector.selectMethods(type, isAnnotated)
                : Set.of();
    }

    /// On an executor's thread, the work would outlast its hold. All other advice stays.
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

    private static LeaderWork leaderWork(Object bean, Method method) {
        List<Class<?>> parameters = List.of(method.getParameterTypes());
        if (!parameters.isEmpty() && !parameters.equals(List.of(long.class))) {
            throw new IllegalStateException(
                    method
                            + " is @WhileLeader, so it must take no parameter, or the fencing token as a long");
        }
        Consumer<Object[]> call = call(bean, method);
        return token -> call.accept(parameters.isEmpty() ? new Object[0] : new Object[] {token});
    }

    private static PartitionWork partitionWork(Object bean, Method method) {
        if (!List.of(method.getParameterTypes()).equals(List.of(Partition.class))) {
            throw new IllegalStateException(
                    method + " is @WhileOwner, so its only parameter must be a Partition");
        }
        Consumer<Object[]> call = call(bean, method);
        return partition -> call.accept(new Object[] {partition});
    }

    private static Consumer<Object[]> call(Object bean, Method method) {
        Method invocable = AopUtils.selectInvocableMethod(method, bean.getClass());
        ReflectionUtils.makeAccessible(invocable);
        return arguments -> {
            try {
                invocable.invoke(bean, arguments);
            } catch (ReflectiveOperationException e) {
                ReflectionUtils.handleReflectionException(e);
            }
        };
    }
}
