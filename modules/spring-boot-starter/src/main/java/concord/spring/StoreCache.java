package concord.spring;

import concord.core.Condition;
import concord.core.Entry;
import concord.core.Put;
import concord.core.Query;
import concord.core.Store;
import concord.core.Value;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.core.serializer.support.SerializationDelegate;

/// A cache shared by all application instances, stored under `cache/NAME/`. Keys are identified by
/// their string form; values use Java serialization.
final class StoreCache extends AbstractValueAdaptingCache {

    private final String name;
    private final String prefix;
    private final Store store;
    private final Duration ttl;
    private final SerializationDelegate serializer =
            new SerializationDelegate(Thread.currentThread().getContextClassLoader());

    StoreCache(String name, Store store, Duration ttl) {
        super(true);
        this.name = name;
        // With a slash of its own, a name would share its keys with a shorter one.
        this.prefix = "cache/" + name.replace("%", "%25").replace("/", "%2F") + "/";
        this.store = store;
        this.ttl = ttl;
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public Object getNativeCache() {
        return store;
    }

    @Override
    protected @Nullable Object lookup(Object key) {
        return store.get(prefix + key).map(this::read).orElse(null);
    }

    @Override
    @SuppressWarnings("unchecked") // the caller stored a T under this key
    public <T> @Nullable T get(Object key, Callable<T> loader) {
        ValueWrapper cached = get(key);
        if (cached != null) {
            return (T) cached.get();
        }
        T loaded;
        try {
            loaded = loader.call();
        } catch (Exception e) {
            throw new ValueRetrievalException(key, loader, e);
        }
        put(key, loaded);
        return loaded;
    }

    @Override
    public void put(Object key, @Nullable Object value) {
        store.put(entry(key, value));
    }

    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        while (!store.put(entry(key, value).when(Condition.ABSENT)).done()) {
            ValueWrapper earlier = get(key);
            if (earlier != null) {
                return earlier;
            }
        }
        return null;
    }

    @Override
    public void evict(Object key) {
        store.delete(prefix + key);
    }

    @Override
    public boolean evictIfPresent(Object key) {
        return store.delete(prefix + key).existed();
    }

    @Override
    public void clear() {
        invalidate();
    }

    @Override
    public boolean invalidate() {
        return store.deleteWhere(Query.withPrefix(prefix)) > 0;
    }

    private Put entry(Object key, @Nullable Object value) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            serializer.serialize(toStoreValue(value), bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Put.of(prefix + key, Value.raw(bytes.toByteArray())).ttl(ttl);
    }

    private Object read(Entry entry) {
        try {
            return serializer.deserialize(new ByteArrayInputStream(entry.value().bytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
