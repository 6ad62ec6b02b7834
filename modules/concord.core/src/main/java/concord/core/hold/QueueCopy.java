package concord.core.hold;

import concord.core.Change;
import concord.core.Changes;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Page;
import concord.core.Range;
import concord.core.Store;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// A copy of a queue at one revision.
///
/// An old copy is safe if it contains the place that asks. No key can join the queue ahead of that
/// place, so the copy can only show too many predecessors, and never grants the lock too early.
///
/// It is not thread-safe.
public final class QueueCopy {

    /// What a copy says about one place.
    public enum Turn {
        /// The copy is older than the place.
        UNKNOWN,
        /// The place has to wait for earlier keys.
        BLOCKED,
        /// The place may acquire.
        GRANTED,
        /// The place's key has been removed.
        LOST
    }

    private final String prefix;

    /// The create revision of each key in the queue.
    private final Map<Key, Long> arrivals = new HashMap<>();

    private long revision = -1;

    /// A copy that is older than every place.
    QueueCopy(String prefix) {
        this.prefix = prefix;
    }

    /// Makes a copy from a list.
    ///
    /// @param page all keys with the prefix
    public static QueueCopy of(String prefix, Page page) {
        var copy = new QueueCopy(prefix);
        page.entries().forEach(copy::add);
        copy.revision = page.revision();
        return copy;
    }

    /// Lists a queue, and deletes the keys that ended holders have left in it; see [UnleasedKeys].
    static QueueCopy read(Store store, String prefix, UnleasedKeys unleasedKeys) {
        Page page = store.list(Range.prefix(prefix).withoutValues().limit(Integer.MAX_VALUE));
        QueueCopy copy = of(prefix, page);
        for (Entry entry : page.entries()) {
            if (Layout.neverExpires(entry)
                    && copy.arrivals.containsKey(entry.key())
                    && unleasedKeys.deleteIfAbandoned(store, entry)) {
                copy.arrivals.remove(entry.key());
            }
        }
        return copy;
    }

    long revision() {
        return revision;
    }

    /// Applies the next changes under the prefix.
    void apply(Changes next) {
        for (Change change : next.changes()) {
            arrivals.remove(change.key());
            change.entry().ifPresent(this::add);
        }
        revision = next.revision();
    }

    private void add(Entry entry) {
        if (Layout.belongsTo(prefix, entry)) {
            arrivals.put(entry.key(), entry.createRevision());
        }
    }

    /// Returns the place of a key that waits for all earlier ones, if it is in the queue.
    Optional<Place> placeOf(Key key) {
        return Optional.ofNullable(arrivals.get(key))
                .map(arrival -> new Place(Layout.LOCK, key, arrival, 1));
    }

    /// Decides whether a place may acquire.
    public Turn turnOf(Place place) {
        if (revision < place.revision()) {
            return Turn.UNKNOWN;
        }
        if (!arrivals.containsKey(place.key())) {
            return Turn.LOST;
        }
        int ahead = 0;
        for (Map.Entry<Key, Long> other : arrivals.entrySet()) {
            if (place.waitsFor(other.getKey(), other.getValue()) && ++ahead == place.permits()) {
                return Turn.BLOCKED;
            }
        }
        return Turn.GRANTED;
    }

    /// Returns the last of the keys that block a place.
    Key predecessorOf(Place blocked) {
        return arrivals.entrySet().stream()
                .filter(it -> blocked.waitsFor(it.getKey(), it.getValue()))
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }
}
