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

/// An entry in a wait queue: a key under a prefix, with its own lease. Entries are ordered by
/// create revision, so the queue is fair. Waiters watch their predecessors instead of polling.
final class QueueEntry implements AutoCloseable {

    private static final long LONGEST_NANOS = Long.MAX_VALUE / 2;

    /// The rule that decides when an entry acquires.
    ///
    /// @param mark the suffix of the entry's own key
    /// @param counts selects the preceding keys that block it
    /// @param permits it acquires once fewer than this many of them remain
    record Queue(String mark, Predicate<String> counts, int permits) {}

    private final Store store;
    private final Queue queue;
    private final String prefix;
    private final Key key;
    private final KeptLease lease;
    private final long revision;

    private QueueEntry(
            Store store, Queue queue, String prefix, Key key, KeptLease lease, long revision) {
        this.store = store;
        this.queue = queue;
        this.prefix = prefix;
        this.key = key;
        this.lease = lease;
        this.revision = revision;
    }

    /// Joins the queue and waits until fewer than `permits` entries precede this one. Leaves the
    /// queue on timeout or failure.
    ///
    /// @param ttl how long the entry survives its last keep-alive
    /// @return the entry, or empty on timeout
    static Optional<QueueEntry> acquire(
            Store store, String prefix, Value value, Duration ttl, int permits, Duration patience) {
        return acquire(store, prefix, value, ttl, new Queue("", any -> true, permits), patience);
    }

    /// Joins a queue in which only some predecessors block this entry.
    static Optional<QueueEntry> acquire(
            Store store, String prefix, Value value, Duration ttl, Queue queue, Duration patience) {
        KeptLease lease = KeptLease.grant(store, ttl);
        boolean held = false;
        try {
            Key key = Key.of(prefix + "%016x".formatted(lease.id()) + queue.mark);
            long revision = store.put(Put.of(key, value).lease(lease.id())).revision();
            var queued = new QueueEntry(store, queue, prefix, key, lease, revision);
            held = queued.await(patience) && lease.isHeld();
            if (!held) {
                return Optional.empty();
            }
            KeyWatch.start(store, key, lease);
            return Optional.of(queued);
        } catch (ConcordException.NotFound e) {
            return Optional.empty(); // this process was paused for longer than the TTL
        } finally {
            if (!held) {
                lease.close(); // a put that failed may have taken effect anyway
            }
        }
    }

    /// Returns the identity at the head of a queue, if any; the empty string if it is anonymous.
    static Optional<String> first(Store store, String prefix) {
        try (Stream<Entry> entries = store.stream(Range.prefix(prefix))) {
            return entries.filter(entry -> belongsTo(prefix, entry))
                    .min(comparingLong(Entry::createRevision))
                    .map(entry -> identity(entry.value()));
        }
    }

    /// An etcd client in the same queue writes a raw value.
    private static String identity(Value said) {
        return said.isJson() ? said.json().asText("") : said.rawText().orElse("");
    }

    /// Whether an entry under a prefix belongs to that name, and not to a longer one: `orders/1`
    /// keeps its keys under the prefix of `orders`.
    static boolean belongsTo(String prefix, Entry entry) {
        return entry.key().text().filter(key -> key.indexOf('/', prefix.length()) < 0).isPresent();
    }

    /// Returns the create revision, which is greater than that of every predecessor.
    long revision() {
        return revision;
    }

    /// Returns whether the entry cannot have expired and is not known to be gone.
    boolean isKept() {
        return lease.isHeld();
    }

    /// Registers an action to run when the entry is lost.
    void onLost(Runnable action) {
        lease.onLost(action);
    }

    /// Converts a timeout to a [System#nanoTime] deadline.
    static long deadline(Duration patience) {
        return System.nanoTime() + Math.min(NANOSECONDS.convert(patience), LONGEST_NANOS);
    }

    /// Waits for this entry's turn.
    ///
    /// @return false on timeout
    /// @throws ConcordException.NotFound if the entry has expired
    private boolean await(Duration patience) {
        long deadline = deadline(patience);
        while (true) {
            Page page = store.list(Range.prefix(prefix).withoutValues().limit(Integer.MAX_VALUE));
            List<Entry> ahead =
                    page.entries().stream()
                            .filter(entry -> belongsTo(prefix, entry))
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

    /// Waits for a predecessor to leave. With a single permit, only the immediate predecessor is
    /// watched, which avoids a thundering herd.
    private boolean awaitLess(List<Entry> ahead, long from, long deadline) {
        Key last = Collections.max(ahead, comparingLong(Entry::createRevision)).key();
        Watch watch = queue.permits == 1 ? Watch.key(last) : Watch.prefix(prefix);
        try (Watcher watcher =
                store.watch(watch.only(Change.Type.DELETE, Change.Type.EXPIRE).from(from))) {
            Duration left = Duration.ofNanos(deadline - System.nanoTime());
            return left.isPositive() && watcher.poll(left).isPresent();
        } catch (ConcordException.Compacted e) {
            return true; // fell behind the history: list again
        }
    }

    /// Leaves the queue. Never throws.
    @Override
    public void close() {
        lease.close();
    }
}
