package concord.core.hold;

import static java.util.stream.Collectors.toCollection;

import concord.core.Change;
import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Range;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.auth.AccessRole;
import concord.core.auth.Permission;
import concord.core.facade.StoreFacade;
import concord.core.hold.Layout.Ranked;
import concord.core.request.AccessRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists the holders and waiters that a caller may read, for the API, the command line and the
/// console. It is not thread-safe, and lives for one call.
public final class PlaceReader {

    /// The longest wait for a change that is already in the history.
    private static final Duration REPLAY = Duration.ofSeconds(2);

    private final Store store;
    private final List<Ranked> places = new ArrayList<>();
    private final List<String> unreadable = new ArrayList<>();
    private final long limit;
    private boolean hasRead;
    private boolean isCut;
    private String refusal = "";

    /// The prefixes that the caller's token may read; null until the store has refused a read.
    private @Nullable List<String> granted;

    /// The partitions that one write has taken began at the same time.
    private final Map<Long, Optional<Instant>> taken = new HashMap<>();

    /// @param limit the most keys that it reads under one prefix
    public PlaceReader(Store store, long limit) {
        this.store = store;
        this.limit = limit;
    }

    /// What a caller sees of the holds.
    ///
    /// @param unreadable the key prefixes of which it may read only a part or nothing
    /// @param refusal the store's last refusal, if it may read nothing at all
    /// @param isCut whether a prefix has more keys than the limit
    public record Listed(
            List<Ranked> places,
            List<String> unreadable,
            Optional<String> refusal,
            boolean isCut) {}

    /// Lists the keys of the holds whose names begin with a prefix.
    public Listed list(String prefix) {
        for (String root : Layout.ROOTS) {
            if (!read(root + prefix)) {
                unreadable.add(root + prefix);
                partsOf(root + prefix).forEach(this::read);
            }
        }
        return new Listed(places, unreadable, Optional.of(refusal).filter(_ -> !hasRead), isCut);
    }

    /// Lists all holds, and also those of etcd's API if the caller may read all keys. Those can be
    /// anywhere, so they are found through the keys of all leases.
    public Listed listWithEtcd() {
        Listed own = list("");
        try {
            Store local = store.reading(Consistency.EVENTUAL); // the list has passed the barrier
            var _ = local.list(Range.all().withoutValues().limit(1));
            List<Entry> found =
                    local.leases().list().stream()
                            .flatMap(lease -> etcdKeys(local, lease.id()))
                            .limit(limit)
                            .flatMap(key -> local.get(key).stream())
                            .filter(Layout::isOfEtcd)
                            .toList();
            List<Ranked> all = Layout.withEtcd(own.places, found);
            return new Listed(all, own.unreadable, own.refusal, own.isCut || found.size() == limit);
        } catch (ConcordException.Forbidden e) {
            return own;
        }
    }

    private static Stream<Key> etcdKeys(Store store, long lease) {
        String end = Layout.endOfEtcdKey(lease);
        try {
            return store.leases().keys(lease).stream()
                    .filter(it -> it.text().orElse("").endsWith(end));
        } catch (ConcordException.NotFound ended) {
            return Stream.empty();
        }
    }

    /// Returns the holder or waiter that has a key.
    public Optional<Ranked> find(Key key) {
        return store.get(key)
                .flatMap(entry ->
                        (Layout.isOfEtcd(entry) ? Optional.of(Layout.ETCD) : Layout.of(entry))
                                .map(it ->
                                        new Ranked(
                                                it,
                                                entry,
                                                ahead(it, entry, OptionalLong.empty()).size())));
    }

    /// Returns the keys for which an entry waits, now or at an earlier revision.
    private Set<Key> ahead(Layout layout, Entry entry, OptionalLong revision) {
        if (!layout.hasWaiters()) {
            return new HashSet<>();
        }
        Range queue = Range.prefix(Layout.queueOf(entry.key())).withoutValues();
        try (Stream<Entry> others =
                store.stream(revision.isPresent() ? queue.at(revision.getAsLong()) : queue)) {
            return layout.ahead(entry, others.limit(limit).toList())
                    .map(Entry::key)
                    .collect(toCollection(HashSet::new));
        }
    }

    /// Adds the places under a prefix, or returns false if the caller may not read it.
    private boolean read(String prefix) {
        try (Stream<Entry> stream = store.stream(Range.prefix(prefix))) {
            List<Entry> entries = stream.limit(limit).toList();
            isCut |= entries.size() == limit;
            // A prefix that ends within the last segment of a key has only part of its queue.
            Layout.rank(entries).stream()
                    .filter(it -> it.layout().queue(it.name()).startsWith(prefix))
                    .forEach(places::add);
            hasRead = true;
            return true;
        } catch (ConcordException.Forbidden e) {
            refusal = String.valueOf(e.getMessage());
            return false;
        }
    }

    /// Returns the parts of a refused prefix that the caller may read, in order and without
    /// overlaps. If the caller's grants are unknown, returns the queue of exactly this name, which
    /// the caller may still have a grant for.
    private List<String> partsOf(String prefix) {
        if (granted == null) {
            granted =
                    callersRole().stream()
                            .flatMap(role -> role.grants().stream())
                            .filter(grant -> grant.allows(Permission.READ))
                            .flatMap(grant -> grant.prefix().flatMap(Key::text).stream())
                            .sorted()
                            .toList();
        }
        List<String> parts = new ArrayList<>();
        for (String part : granted.isEmpty() ? List.of(prefix + "/") : granted) {
            if (part.startsWith(prefix) && (parts.isEmpty() || !part.startsWith(parts.getLast()))) {
                parts.add(part);
            }
        }
        return parts;
    }

    private Optional<AccessRole> callersRole() {
        return store instanceof StoreFacade own
                ? own.ask(AccessRequest.GetRole.CALLER)
                : Optional.empty();
    }

    /// Returns when a key began to wait or to hold, unless that is older than the history.
    public Optional<Instant> since(Ranked place) {
        return switch (place.layout()) {
            case SHEDLOCK -> timeIn(place.entry().value());
            case PARTITION ->
                    taken.computeIfAbsent(place.entry().createRevision(), _ -> replay(place));
            default -> replay(place);
        };
    }

    /// The value of ShedLock's key begins with the time.
    private static Optional<Instant> timeIn(Value value) {
        try {
            return Optional.of(Instant.parse(Layout.LOCK.holderIn(value).split(" ", 2)[0]));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /// A key has no timestamp, so this replays the history. A waiter began with its own put. A
    /// holder began with that put or with the removal of its last predecessor, whichever is later.
    private Optional<Instant> replay(Ranked place) {
        Range queue = Range.prefix(Layout.queueOf(place.entry().key()));
        try (Watcher past = store.watch(Watch.range(queue).from(place.entry().createRevision()))) {
            OptionalLong arrival = OptionalLong.of(place.entry().createRevision());
            Set<Key> awaited =
                    place.ahead() == 0 && place.layout() != Layout.SEMAPHORE
                            ? ahead(place.layout(), place.entry(), arrival)
                            : new HashSet<>();
            while (true) {
                Optional<Changes> next = past.poll(REPLAY);
                next.stream()
                        .flatMap(it -> it.changes().stream())
                        .filter(it -> it.type() != Change.Type.PUT)
                        .forEach(it -> awaited.remove(it.key()));
                if (next.isEmpty() || awaited.isEmpty()) {
                    return next.map(Changes::time);
                }
            }
        } catch (ConcordException.Compacted e) {
            return Optional.empty();
        }
    }
}
