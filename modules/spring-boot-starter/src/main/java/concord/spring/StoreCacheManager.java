package concord.spring;

import concord.core.Store;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;

/// A cache manager that creates store-backed caches on demand.
public final class StoreCacheManager implements CacheManager {

    private final Store store;
    private final Duration ttl;
    private final Map<String, Cache> caches = new ConcurrentHashMap<>();

    /// Creates a cache manager.
    ///
    /// @param ttl the TTL of cache entries
    public StoreCacheManager(Store store, Duration ttl) {
        this.store = store;
        this.ttl = ttl;
    }

    @Override
    public Cache getCache(String name) {
        return caches.computeIfAbsent(name, it -> new StoreCache(it, store, ttl));
    }

    @Override
    public Collection<String> getCacheNames() {
        return List.copyOf(caches.keySet());
    }
}
