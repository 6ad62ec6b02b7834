package concord.core;

import concord.core.value.Conversion;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/// A map view of the entries under a prefix. An entry's name is its key without the prefix.
///
/// ```java
/// PrefixMap<Integer> stock = store.map("stock/", Integer.class);
/// stock.put("apples", 10);
/// int left = stock.update("apples", old -> old.orElse(0) - 1);
/// ```
///
/// It is thread-safe. Its calls block and fail as those of [Store] do. Another write can come
/// between a `get` and a `put`, so use [#update] to change an object.
///
/// Nothing is cached: each call goes to the store, with the store's durability and consistency. A
/// JSON `null` is read as absent. A write throws [ConcordException.InvalidRequest] if its object
/// would not be read back as it is, such as a subclass of `T` without a type id.
///
/// @param <T> the value type; a record's package must be open to `com.fasterxml.jackson.databind`
public final class PrefixMap<T> {

    private static final long PAUSE_NANOS = 2_000_000;
    private static final int PAUSE_DOUBLINGS = 6;

    private final Store store;
    private final String prefix;
    private final Conversion<T> conversion;

    PrefixMap(Store store, String prefix, Conversion<T> conversion) {
        this.store = store;
        this.prefix = prefix;
        this.conversion = conversion;
    }

    /// Returns the object stored under a name, or empty if absent.
    ///
    /// @throws ConcordException.InvalidRequest if the value does not match the type
    public Optional<T> get(String name) {
        return store.get(prefix + name).map(entry -> conversion.read(entry.value()));
    }

    /// Like [#get], with the revision that last wrote the object.
    ///
    /// @since 0.2.0
    public Optional<Versioned<T>> getVersioned(String name) {
        return store.get(prefix + name)
                .map(entry -> new Versioned<>(conversion.read(entry.value()), entry.modRevision()));
    }

    /// Atomically replaces the object under a name, and keeps its TTL or lease.
    ///
    /// The function runs in this process, and again whenever another write came between, so it must
    /// have no side effects. If it throws, nothing is written. As with any write, the update may
    /// have taken effect after a [ConcordException.Timeout].
    ///
    /// From its second conflict on, a call pauses for a random time of up to 128 ms.
    ///
    /// Stored fields that `T` does not have are kept, also in nested objects.
    ///
    /// @param change receives the current object, or empty if absent, and returns the new one
    /// @return the new object
    /// @throws ConcordException.InvalidRequest if the current value does not match the type, if the
    ///   function returns null, or if it changes an element of a list that has such a field
    /// @since 0.2.0
    public T update(String name, Function<Optional<T>, T> change) {
        Key key = Key.of(prefix + name);
        Optional<Entry> current = store.get(key);
        for (int conflicts = 0; ; conflicts++) {
            Conversion.Update<T> next = conversion.update(current.map(Entry::value), change);
            TxnResult result =
                    store.txn(replacing(key, current, next.value()).otherwise(Get.of(key)));
            if (result.succeeded()) {
                return next.object();
            }
            current =
                    conflicts == 0
                            ? ((Got) result.results().getFirst()).entry()
                            : getAfterPause(key, conflicts);
        }
    }

    /// Only one of the callers that retry together succeeds, so without a random pause their work
    /// would grow with the square of their number.
    private Optional<Entry> getAfterPause(Key key, int conflicts) {
        long most = PAUSE_NANOS << Math.min(conflicts, PAUSE_DOUBLINGS);
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(most));
        return store.get(key);
    }

    private static Txn replacing(Key key, Optional<Entry> seen, Value value) {
        return seen.isEmpty()
                ? Txn.when(key, Condition.ABSENT).then(Put.of(key, value))
                : Txn.when(key, Condition.modRevision(seen.get().modRevision()))
                        .then(new Amend(key, Optional.of(value), Optional.empty(), false));
    }

    /// Stores an object under a name.
    public void put(String name, T object) {
        store.put(prefix + name, conversion.write(object));
    }

    /// Stores an object under a name, with a TTL.
    public void put(String name, T object, Duration ttl) {
        store.put(prefix + name, conversion.write(object), Lifetime.ttl(ttl));
    }

    /// Stores an object unless the name is present.
    ///
    /// @return false if the name was present, in which case nothing changes
    @CheckReturnValue
    public boolean putIfAbsent(String name, T object) {
        return store.put(Put.of(prefix + name, conversion.write(object)).when(Condition.ABSENT))
                .done();
    }

    /// Sets the TTL of a name, counted from now, without rewriting its object.
    ///
    /// @return false if the name was absent
    public boolean touch(String name, Duration ttl) {
        return store.touch(prefix + name, ttl).existed();
    }

    /// Removes the object stored under a name.
    ///
    /// @return false if the name was absent
    public boolean remove(String name) {
        return store.delete(prefix + name).existed();
    }

    /// Returns a local copy that a watch keeps up to date. The caller must close it.
    ///
    /// @throws ConcordException if the store refuses the caller, or no member answers
    public WatchedMap<T> watched() {
        return new WatchedMap<>(store, prefix, Range.prefix(prefix), conversion::read);
    }

    /// Returns the number of entries.
    public long size() {
        return store.count(Range.prefix(prefix));
    }

    /// Streams all entries at one revision, sorted by name. The caller must close the stream.
    public Stream<Map.Entry<String, T>> stream() {
        return store.stream(Range.prefix(prefix))
                .mapMulti((entry, found) -> {
                    String name = entry.key().toString().substring(prefix.length());
                    Optional.of(entry.value())
                            .map(conversion::read)
                            .ifPresent(object -> found.accept(Map.entry(name, object)));
                });
    }
}
