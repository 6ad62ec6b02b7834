package concord.core;

import static java.lang.System.Logger.Level.WARNING;

import concord.core.hold.BackgroundMirror;
import concord.core.hold.BackgroundMirror.Start;
import concord.core.log.QueuedLogger;
import concord.core.value.Unquoted;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// A local copy of a [PrefixMap] that a watch keeps up to date. It suits read-mostly data such as
/// feature flags. Reads never contact the store and may be stale; while no server is reachable, or
/// the token is refused, they return the last known state, and [#problem] says why.
///
/// ```java
/// try (WatchedMap<Boolean> flags = store.map("flags/", Boolean.class).watched()) {
///     boolean isOn = flags.get("new-checkout").orElse(false);
/// }
/// ```
///
/// It is thread-safe. A read can miss a write that the same thread has just made.
///
/// A value that does not match the type is skipped, so that its name keeps its previous object or
/// stays absent. That is logged, and is a [#problem] too. A JSON `null` counts as absent. The keys
/// of a transaction arrive one by one; [concord.core.recipe.LiveConfig] applies them together. The
/// map ends with its store.
///
/// @param <T> the value type
public final class WatchedMap<T> implements AutoCloseable {

    private static final System.Logger LOG = QueuedLogger.named("concord");

    private final String prefix;
    private final Range range;
    private final Function<Value, T> read;
    private final Map<String, T> objects = new ConcurrentHashMap<>();

    /// The values that the objects were read from. After the start, only the mirror uses it.
    private final Map<String, Value> values = new HashMap<>();

    /// The names whose stored values do not match the type.
    private final Set<String> skipped = new ConcurrentSkipListSet<>();

    private final List<BiConsumer<String, Optional<T>>> listeners = new CopyOnWriteArrayList<>();
    private final BackgroundMirror mirror;

    /// @param range the keys to follow, which all begin with the prefix
    WatchedMap(Store store, String prefix, Range range, Function<Value, T> read) {
        this.prefix = prefix;
        this.range = range;
        this.read = read;
        this.mirror =
                new BackgroundMirror(store, prefix, range) {
                    @Override
                    protected long replace(Store source) {
                        return load(source);
                    }

                    @Override
                    protected void apply(Changes next) {
                        next.changes().forEach(it -> set(name(it.key()), it.entry()));
                    }
                };
        mirror.start(
                Thread.ofVirtual().name("concord-follow " + prefix), Start.read(store, this::load));
    }

    /// Returns the object stored under a name, or empty if absent.
    public Optional<T> get(String name) {
        return Optional.ofNullable(objects.get(name));
    }

    /// Returns a copy of all entries, sorted by name.
    public Map<String, T> all() {
        return new TreeMap<>(objects);
    }

    /// Registers a listener for subsequent changes of a stored value. It is called sequentially
    /// with the name and the new object, which is empty after a removal. Listeners should return
    /// quickly, because they delay further updates. One that throws is logged, and stays
    /// registered.
    public void onChange(BiConsumer<String, Optional<T>> listener) {
        listeners.add(listener);
    }

    /// Returns why the copy may be stale, or empty while it is current.
    ///
    /// @since 0.9.0
    public Optional<String> problem() {
        return mirror.problem()
                .or(() ->
                        skipped.stream()
                                .findFirst()
                                .map(it ->
                                        "The value of '%s' does not match the type."
                                                .formatted(prefix + it)));
    }

    private String name(Key key) {
        return key.toString().substring(prefix.length());
    }

    /// Replaces all entries, and returns their revision.
    private long load(Store store) {
        Page page = store.list(range.limit(Integer.MAX_VALUE));
        Set<String> gone = new TreeSet<>(values.keySet());
        gone.addAll(skipped);
        for (Entry entry : page.entries()) {
            gone.remove(name(entry.key()));
            set(name(entry.key()), Optional.of(entry));
        }
        gone.forEach(name -> set(name, Optional.empty()));
        return page.revision();
    }

    /// Compares the stored values, because an application's `equals` may compare only an id.
    private void set(String name, Optional<Entry> entry) {
        Optional<Value> value = entry.map(Entry::value);
        try {
            if (!value.equals(Optional.ofNullable(values.get(name)))) {
                accept(name, value);
            }
            skipped.remove(name);
        } catch (OutOfMemoryError e) {
            throw e; // the value may be good, so the mirror delivers it again
        } catch (Throwable e) {
            skipped.add(name);
            // The exception's message may quote the value, and that may be a secret.
            LOG.log(
                    WARNING,
                    "'%s' keeps its previous value: the conversion threw %s. Read the key to see why."
                            .formatted(prefix + name, e.getClass().getSimpleName()));
        }
    }

    private void accept(String name, Optional<Value> value) {
        Optional<T> object = value.map(read);
        if (object.isPresent()) {
            objects.put(name, object.get());
            values.put(name, value.orElseThrow());
            tell(name, object);
        } else if (values.remove(name) != null) {
            objects.remove(name);
            tell(name, object);
        }
    }

    private void tell(String name, Optional<T> object) {
        for (BiConsumer<String, Optional<T>> listener : listeners) {
            try {
                listener.accept(name, object);
            } catch (Throwable e) {
                LOG.log(
                        WARNING,
                        "A listener of '" + prefix + "' failed. It stays registered.",
                        Unquoted.of(e));
            }
        }
    }

    /// Stops receiving updates. The last state remains readable.
    @Override
    public void close() {
        mirror.close();
    }
}
