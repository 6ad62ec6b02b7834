package concord.core.recipe;

import static java.util.Comparator.comparingLong;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import concord.core.Change;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Page;
import concord.core.Put;
import concord.core.Range;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A place in a queue that is kept in the store: a key with a lease of its own below a prefix. Its
/// create revision says who came first, so the queue is fair; who waits watches those ahead and
/// asks nobody again and again.
final class Place implements AutoCloseable {

    private static final long LONGEST_NANOS = Long.MAX_VALUE / 2;

    /// Whom a place waits for.
    ///
    /// @param mark the end of its own key
    /// @param counts which keys ahead count
    /// @param permits with less than so many of them ahead, it is its turn
    record Queue(String mark, Predicate<String> counts, int permits) {}

    private final Store store;
    private final Queue queue;
    private final String prefix;
    private final Key key;
    private final KeptLease lease;
    private final long revision;

    private Place(
            Store store, Queue queue, String prefix, Key key, KeptLease lease, long revision) {
        this.store = store;
        this.queue = queue;
        this.prefix = prefix;
        this.key = key;
        this.lease = lease;
        this.revision = revision;
    }

    /// Queues up behind everyone who is there and waits until less than so many are ahead; gives
    /// the place up when that does not come to be.
    ///
    /// @param ttl how long the place is kept after its holder's last sign of life
    /// @return the place, or empty when the patience is over
    static Optional<Place> acquire(
            Store store, String prefix, Value value, Duration ttl, int permits, Duration patience) {
        return acquire(store, prefix, value, ttl, new Queue("", _ -> true, permits), patience);
    }

    /// The same in a queue in which not all wait for all.
    static Optional<Place> acquire(
            Store store, String prefix, Value value, Duration ttl, Queue queue, Duration patience) {
        Place place = take(store, queue, prefix, value, ttl);
        boolean held = false;
        try {
            held = place.await(patience);
            return held ? Optional.of(place) : Optional.empty();
        } catch (ConcordException.NotFound e) {
            return Optional.empty(); // this process stood still for longer than the time to live
        } finally {
            if (!held) {
                place.close();
            }
        }
    }

    /// What the first in a queue has said of itself, or empty when nobody is there.
    static Optional<Value> first(Store store, String prefix) {
        try (Stream<Entry> places = store.stream(Range.prefix(prefix))) {
            return places.min(comparingLong(Entry::createRevision)).map(Entry::value);
        }
    }

    private static Place take(Store store, Queue queue, String prefix, Value value, Duration ttl) {
        KeptLease lease = KeptLease.grant(store, ttl);
        Key key = Key.of(prefix + "%016x".formatted(lease.id()) + queue.mark);
        boolean taken = false;
        try {
            long revision = store.put(Put.of(key, value).lease(lease.id())).revision();
            taken = true;
            return new Place(store, queue, prefix, key, lease, revision);
        } finally {
            if (!taken) {
                lease.close(); // the place may be there all the same
            }
        }
    }

    /// The revision that took the place: greater than that of everyone ahead.
    long revision() {
        return revision;
    }

    /// Whether the place is surely still there.
    boolean isKept() {
        return lease.isHeld();
    }

    /// Has an action run when the place is lost.
    void onLost(Runnable action) {
        lease.onLost(action);
    }

    /// The end of a wait, by [System#nanoTime].
    static long deadline(Duration patience) {
        return System.nanoTime() + Math.min(NANOSECONDS.convert(patience), LONGEST_NANOS);
    }

    /// Waits until it is its turn.
    ///
    /// @return false when that lasts longer than the patience
    /// @throws ConcordException.NotFound when the place has expired meanwhile
    private boolean await(Duration patience) {
        long deadline = deadline(patience);
        while (true) {
            Page page = store.list(Range.prefix(prefix).withoutValues().limit(Integer.MAX_VALUE));
            List<Entry> ahead =
                    page.entries().stream()
                            .filter(entry -> entry.createRevision() < revision)
                            .filter(entry -> queue.counts.test(entry.key().toString()))
                            .toList();
            if (page.entries().stream().noneMatch(entry -> entry.key().equals(key))) {
                throw new ConcordException.NotFound(
                        "the queue entry '" + key + "' expired while waiting");
            }
            if (ahead.size() < queue.permits) {
                return true;
            }
            if (!awaitLess(ahead, page.revision() + 1, deadline)) {
                return false;
            }
        }
    }

    /// Waits until someone who was ahead is gone. Behind a single permit only the one just ahead
    /// counts, so that a release wakes one and not all.
    private boolean awaitLess(List<Entry> ahead, long from, long deadline) {
        Key last = Collections.max(ahead, comparingLong(Entry::createRevision)).key();
        Watch watch = queue.permits == 1 ? Watch.key(last) : Watch.prefix(prefix);
        try (Watcher watcher =
                store.watch(watch.only(Change.Type.DELETE, Change.Type.EXPIRE).from(from))) {
            Duration left = Duration.ofNanos(deadline - System.nanoTime());
            return left.isPositive() && watcher.poll(left).isPresent();
        } catch (ConcordException.Compacted e) {
            return true; // who stood still for so long looks again
        }
    }

    /// Gives the place up. Never fails.
    @Override
    public void close() {
        lease.close();
    }
}
