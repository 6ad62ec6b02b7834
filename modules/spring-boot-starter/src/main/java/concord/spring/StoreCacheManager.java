package concord.spring;

import static java.lang.StackWalker.Option.RETAIN_CLASS_REFERENCE;

import concord.core.Store;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.BeanClassLoaderAware;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/// A cache manager that creates store-backed caches on demand. They cache nothing while the store
/// is more than 80 % full.
///
/// ```java
/// @Service
/// class Prices {
///     @Cacheable("prices")
///     public long price(String item) {
///         return 42;
///     }
/// }
/// ```
///
/// With `@EnableCaching` and `concord.cache.ttl`, the starter creates this bean. It is thread-safe.
/// Each lookup reads the store, and throws a [concord.core.ConcordException] during an outage
/// unless a `CacheErrorHandler` handles it.
///
/// Values use Java serialization, and are read through a filter. It admits the application's
/// packages, the JDK's values and collections, the classes that this manager has cached itself, and
/// those in `concord.cache.allowed-classes`.
///
/// An entry is a hit only for its *owner*. That is `concord.cache.owner`, or else the application's
/// name and active profiles. A manager that is not a bean is owned by the class that creates it.
public final class StoreCacheManager
        implements CacheManager, BeanClassLoaderAware, ApplicationContextAware, DisposableBean {

    private final Store store;
    private final Duration ttl;
    private final Map<String, StoreCache> caches = new ConcurrentHashMap<>();
    private final CacheBudget budget;
    private volatile String owner;
    private volatile List<String> packages;
    private volatile List<String> allowedClasses = List.of();
    private volatile ClassLoader classes =
            Objects.requireNonNull(ClassUtils.getDefaultClassLoader());

    /// Created for the first cache, when Spring has called the setters.
    private final SingletonSupplier<CacheSerializer> serializer =
            SingletonSupplier.of(this::newSerializer);

    /// Creates a cache manager.
    ///
    /// @param ttl the TTL of cache entries
    public StoreCacheManager(Store store, Duration ttl) {
        this.store = store;
        this.ttl = ttl;
        this.budget = new CacheBudget(store);
        Class<?> creator = StackWalker.getInstance(RETAIN_CLASS_REFERENCE).getCallerClass();
        this.owner = creator.getName();
        this.packages = List.of(creator.getPackageName());
    }

    /// Sets the loader of the cached values' classes. Spring calls it; the default is the context
    /// class loader of the thread that has created this manager.
    ///
    /// @since 0.7.0
    @Override
    public void setBeanClassLoader(ClassLoader loader) {
        classes = loader;
    }

    /// Takes the owner of the entries and the allowed classes from the application. Spring calls
    /// it.
    ///
    /// @since 0.8.0
    @Override
    public void setApplicationContext(ApplicationContext context) {
        Environment environment = context.getEnvironment();
        BeanFactory beans = context.getAutowireCapableBeanFactory();
        if (AutoConfigurationPackages.has(beans)) {
            packages = List.copyOf(AutoConfigurationPackages.get(beans));
        }
        allowedClasses =
                Binder.get(environment)
                        .bind(CacheSerializer.ALLOWED, Bindable.listOf(String.class))
                        .orElse(List.of());
        String given = environment.getProperty("concord.cache.owner", "");
        owner = !given.isBlank() ? given : Scope.applicationWithProfiles(context, owner);
    }

    /// Waits for the writes that event loops have asked for. Spring calls it.
    ///
    /// @since 0.8.0
    @Override
    public void destroy() {
        caches.values().forEach(StoreCache::close);
    }

    private CacheSerializer newSerializer() {
        return new CacheSerializer(classes, packages, allowedClasses);
    }

    @Override
    public Cache getCache(String name) {
        return caches.computeIfAbsent(
                name,
                it ->
                        new StoreCache(
                                it,
                                store,
                                ttl,
                                new CacheEntries(
                                        it, owner, store, ttl, budget, serializer.obtain())));
    }

    @Override
    public Collection<String> getCacheNames() {
        return List.copyOf(caches.keySet());
    }
}
