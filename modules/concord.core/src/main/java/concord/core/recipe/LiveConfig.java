package concord.core.recipe;

import static java.lang.System.Logger.Level.WARNING;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Page;
import concord.core.Range;
import concord.core.Store;
import concord.core.Value;
import concord.core.hold.Background;
import concord.core.hold.BackgroundMirror;
import concord.core.hold.BackgroundMirror.Start;
import concord.core.hold.Mirror;
import concord.core.log.QueuedLogger;
import concord.core.recipe.ConfigValues.Named;
import concord.core.value.Unquoted;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An object that is made from the keys under some prefixes, and replaced whole when they change.
///
/// ```java
/// record Limits(int min, int max) {}
/// try (LiveConfig<Limits> limits = store.liveConfig(Limits.class, "limits/")) {
///     Limits now = limits.get();
/// }
/// ```
///
/// Each object shows all prefixes at one revision, so it has all of a transaction or nothing.
/// Revisions that follow each other quickly may arrive as one. [#get] never contacts the store, and
/// returns the last object during an outage. Values that do not fit are logged and leave the last
/// object in place. In both cases, [#problem] says so.
///
/// Each change reads all the prefixes again, so keep them to configuration. Close it before its
/// store.
///
/// It is thread-safe. **The object can be stale,** even after a write of the same thread. Call
/// [#get] once for values that must fit together.
///
/// @param <T> the type of the object, which should be immutable
/// @since 0.2.0
public final class LiveConfig<T> implements Supplier<T>, AutoCloseable {

    private static final System.Logger LOG = QueuedLogger.named("concord");

    private final Function<ConfigValues, T> view;
    private final Function<Named, ?> visible;
    private final List<String> prefixes;
    private final List<BackgroundMirror> mirrors = new ArrayList<>();
    private final List<Consumer<? super T>> listeners = new CopyOnWriteArrayList<>();

    private final List<Consumer<Optional<String>>> problemListeners = new CopyOnWriteArrayList<>();

    /// Orders the updates and the calls of listeners.
    private final ReentrantLock updating = new ReentrantLock();

    private volatile T current;
    private volatile long revision;
    private volatile boolean closed;

    /// Why the stored values are not in the object, if they do not fit.
    private volatile @Nullable String refusal;

    /// The problem that its listeners have heard last.
    @GuardedBy("updating")
    private Optional<String> told = Optional.empty();

    /// The revision of the last values that could be converted to an object.
    @GuardedBy("updating")
    private long accepted;

    /// What the view could see of those values. An application's `equals` may compare only an id,
    /// so these decide whether the object has changed.
    @GuardedBy("updating")
    private List<?> source;

    private record Read(long revision, ConfigValues values) {}

    private LiveConfig(
            Store store,
            Function<ConfigValues, T> view,
            Function<Named, ?> visible,
            List<String> prefixes,
            boolean readsFirst) {
        if (prefixes.isEmpty()) {
            throw new ConcordException.InvalidRequest("prefixes is empty; name at least one");
        }
        this.view = view;
        this.visible = visible;
        this.prefixes = List.copyOf(prefixes);
        var first = new AtomicReference<>(ConfigValues.NONE);
        Start start =
                readsFirst
                        ? Start.read(
                                store.reading(Consistency.STRONG),
                                it -> {
                                    Read read = read(it, prefixes);
                                    first.set(read.values());
                                    return read.revision();
                                })
                        : Start.UNREAD;
        this.source = first.get().keys().stream().map(visible).toList();
        this.current = view.apply(first.get());
        this.revision = start.revision();
        this.accepted = revision;
        prefixes.forEach(prefix -> mirrors.add(new OfPrefix(store, prefix)));
        try {
            for (int i = 0; i < prefixes.size(); i++) {
                mirrors.get(i)
                        .start(Background.threads("concord-config " + prefixes.get(i)), start);
            }
        } catch (Throwable noThread) {
            close();
            throw noThread;
        }
    }

    /// Follows prefixes as one object, converted by [ConfigValues#as].
    ///
    /// @param prefixes the prefixes; later ones override earlier ones
    /// @throws ConcordException if the store refuses the caller, no member answers, or the values
    ///   do not fit the type
    public static <T> LiveConfig<T> follow(Store store, Class<T> type, String... prefixes) {
        return new LiveConfig<>(
                store,
                values -> values.as(type),
                it -> Map.entry(it.key(), it.value()),
                List.of(prefixes),
                /* readsFirst= */ true);
    }

    /// Follows prefixes through a function, which may throw to refuse the values. It also sees
    /// their revisions, so every write counts as a change.
    ///
    /// @param prefixes the prefixes; later ones override earlier ones
    /// @throws ConcordException if the store refuses the caller, or no member answers
    public static <T> LiveConfig<T> follow(
            Store store, Function<ConfigValues, T> view, List<String> prefixes) {
        return new LiveConfig<>(store, view, it -> it, prefixes, /* readsFirst= */ true);
    }

    /// Like [#follow(Store, Function, List)], but starts with no values, and reads them in the
    /// background as soon as the store answers.
    public static <T> LiveConfig<T> followEventually(
            Store store, Function<ConfigValues, T> view, List<String> prefixes) {
        return new LiveConfig<>(store, view, it -> it, prefixes, /* readsFirst= */ false);
    }

    /// Returns the current object.
    @Override
    public T get() {
        return current;
    }

    /// Calls a listener with the current object, and then after each change of a stored value.
    /// Calls never overlap, and a slow listener delays the next update.
    public void subscribe(Consumer<? super T> listener) {
        updating.lock();
        try {
            listeners.add(listener);
            tell(listener, current);
        } finally {
            updating.unlock();
        }
    }

    /// Returns why the object may be stale, or empty while it is current.
    ///
    /// @since 0.9.0
    public Optional<String> problem() {
        return mirrors.stream()
                .flatMap(it -> it.problem().stream())
                .findFirst()
                .or(() -> Optional.ofNullable(refusal));
    }

    /// Calls a listener with the [#problem], and then whenever that changes. The rules of
    /// [#subscribe] apply.
    ///
    /// @since 0.9.0
    public void onProblem(Consumer<Optional<String>> listener) {
        updating.lock();
        try {
            tellProblem();
            problemListeners.add(listener);
            tell(listener, told);
        } finally {
            updating.unlock();
        }
    }

    @GuardedBy("updating")
    private void tellProblem() {
        Optional<String> problem = problem();
        if (!closed && !problem.equals(told)) {
            told = problem;
            problemListeners.forEach(it -> tell(it, problem));
        }
    }

    /// Watches one prefix, and reads all prefixes again after each change. Each prefix has a watch
    /// of its own, because one watch for all would need the right to read the keys between them.
    private final class OfPrefix extends BackgroundMirror {

        private final Store store;

        OfPrefix(Store store, String prefix) {
            super(store, prefix, Range.prefix(prefix));
            this.store = store;
        }

        @Override
        protected long replace(Store source) {
            return update(source, Long.MAX_VALUE);
        }

        @Override
        protected void apply(Changes changes) {
            var _ = update(store, changes.revision());
        }

        @Override
        protected void afterStep() {
            if (!problemListeners.isEmpty()) {
                updating.lock();
                try {
                    tellProblem();
                } finally {
                    updating.unlock();
                }
            }
        }
    }

    /// The read is strong, so that it is never behind a watch that another member serves.
    ///
    /// @return the revision of the values
    private long update(Store store, long announced) {
        updating.lock();
        try {
            if (announced > revision) {
                Read read = read(store.reading(Consistency.STRONG), prefixes);
                replace(read.values(), read.revision());
                revision = read.revision();
            }
            return revision;
        } finally {
            updating.unlock();
        }
    }

    @GuardedBy("updating")
    private void replace(ConfigValues values, long at) {
        T next;
        try {
            next = view.apply(values);
        } catch (OutOfMemoryError e) {
            throw e; // the values may be good, so they are read again
        } catch (Throwable e) {
            // The exception's message may quote a value, and that may be a secret.
            long last = accepted;
            List<String> written =
                    values.keys().stream()
                            .filter(it -> it.revision() > last)
                            .map(Named::name)
                            .toList();
            refusal =
                    "%s at revision %d is refused: the conversion threw %s after a change of %s. The last values apply until it is corrected."
                            .formatted(prefixes, at, e.getClass().getSimpleName(), written);
            LOG.log(WARNING, refusal);
            return;
        }
        accepted = at;
        List<?> seen = values.keys().stream().map(visible).toList();
        boolean isNews = !closed && !seen.equals(source);
        if (isNews) {
            source = seen;
            current = next;
        }
        refusal = null;
        if (isNews) {
            listeners.forEach(it -> tell(it, next));
        }
    }

    private <N> void tell(Consumer<? super N> listener, N news) {
        try {
            listener.accept(news);
        } catch (Throwable e) {
            LOG.log(
                    WARNING,
                    "A listener of " + prefixes + " failed. It stays subscribed.",
                    Unquoted.of(e));
        }
    }

    /// Reads all prefixes at one revision.
    private static Read read(Store store, List<String> prefixes) {
        List<Named> all = new ArrayList<>();
        long revision = Mirror.NONE;
        for (String prefix : prefixes) {
            Range range = Range.prefix(prefix).limit(Integer.MAX_VALUE);
            Page page = store.list(revision == Mirror.NONE ? range : range.at(revision));
            revision = page.revision();
            page.entries().forEach(entry -> named(prefix, entry).ifPresent(all::add));
        }
        return new Read(revision, new ConfigValues(all));
    }

    private static Optional<Named> named(String prefix, Entry entry) {
        try {
            String name = text(ByteBuffer.wrap(entry.key().bytes())).substring(prefix.length());
            return Optional.of(new Named(prefix, name, json(entry.value()), entry.modRevision()));
        } catch (CharacterCodingException e) {
            LOG.log(WARNING, "'" + entry.key() + "' is ignored: its key or value is not UTF-8.");
            return Optional.empty();
        }
    }

    private static Value json(Value value) throws CharacterCodingException {
        if (value.isJson()) {
            return value;
        }
        String text = text(value.buffer());
        try {
            return Value.json(text);
        } catch (ConcordException.InvalidRequest e) {
            return Value.of(text);
        }
    }

    private static String text(ByteBuffer bytes) throws CharacterCodingException {
        return UTF_8.newDecoder().decode(bytes).toString();
    }

    /// Stops following, and interrupts a running listener. The last object remains readable.
    @Override
    public void close() {
        closed = true;
        mirrors.forEach(Mirror::close);
    }
}
