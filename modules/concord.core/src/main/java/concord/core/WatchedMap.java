package concord.core;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// A copy of a [PrefixMap] in this process that follows it: for what is read far more often than it
/// changes, such as feature flags. A read asks nobody; it shows what was there a moment ago or,
/// while no server answers, what was there last.
///
/// A value that comes later and does not fit the type leaves the object before it in its place, and
/// a line in the log.
///
/// @param <T> what the values are
public final class WatchedMap<T> implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger("concord");
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Store store;
    private final String prefix;
    private final Function<Value, T> read;
    private final Map<String, T> objects = new ConcurrentHashMap<>();
    private final List<BiConsumer<String, Optional<T>>> listeners = new CopyOnWriteArrayList<>();
    private final Thread follower;
    private volatile boolean closed;

    WatchedMap(Store store, String prefix, Function<Value, T> read) {
        this.store = store;
        this.prefix = prefix;
        this.read = read;
        Page page = list();
        page.entries().forEach(entry -> objects.put(name(entry.key()), read.apply(entry.value())));
        long next = page.revision() + 1;
        this.follower =
                Thread.ofVirtual().name("concord-follow " + prefix).start(() -> follow(next));
    }

    /// The object of a name, or empty when there is none.
    public Optional<T> get(String name) {
        return Optional.ofNullable(objects.get(name));
    }

    /// All names with their objects, in the order of the names.
    public Map<String, T> all() {
        return new TreeMap<>(objects);
    }

    /// Has somebody hear of each change from now on, one after the other: the name, and the object
    /// that it has now, empty when it is gone. He should be quick, for the copy waits for him.
    public void onChange(BiConsumer<String, Optional<T>> listener) {
        listeners.add(listener);
    }

    private Page list() {
        return store.list(Range.prefix(prefix).limit(Integer.MAX_VALUE));
    }

    private String name(Key key) {
        return key.toString().substring(prefix.length());
    }

    private void follow(long first) {
        long next = first;
        while (!closed) {
            try (Watcher watcher = store.watch(Watch.prefix(prefix).from(next))) {
                while (!closed) {
                    Changes changes = watcher.next();
                    changes.changes().forEach(change -> set(change.key(), change.entry()));
                    next = changes.revision() + 1;
                }
            } catch (ConcordException.Compacted e) {
                next = again(next);
            } catch (ConcordException e) {
                pause();
            }
        }
    }

    /// Takes over what is there now, where the history does not tell how it came.
    ///
    /// @return the revision to go on from
    private long again(long next) {
        try {
            Page page = list();
            Map<String, T> gone = new TreeMap<>(objects);
            for (Entry entry : page.entries()) {
                gone.remove(name(entry.key()));
                set(entry.key(), Optional.of(entry));
            }
            gone.keySet().forEach(name -> tell(name, Optional.empty()));
            return page.revision() + 1;
        } catch (ConcordException e) {
            pause();
            return next;
        }
    }

    private void set(Key key, Optional<Entry> entry) {
        String name = name(key);
        Optional<T> object;
        try {
            object = entry.map(it -> read.apply(it.value()));
        } catch (ConcordException.InvalidRequest e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "'" + key + "' keeps its previous value: " + e.getMessage());
            return;
        }
        if (!object.equals(get(name))) {
            tell(name, object);
        }
    }

    private void tell(String name, Optional<T> object) {
        if (object.isPresent()) {
            objects.put(name, object.get());
        } else {
            objects.remove(name);
        }
        for (BiConsumer<String, Optional<T>> listener : listeners) {
            try {
                listener.accept(name, object);
            } catch (RuntimeException e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "a listener failed; the map continues to receive updates",
                        e);
            }
        }
    }

    private void pause() {
        try {
            Thread.sleep(RETRY);
        } catch (InterruptedException e) {
            // it is closed
        }
    }

    /// Stops to follow. What was there stays readable.
    @Override
    public void close() {
        closed = true;
        follower.interrupt();
    }
}
