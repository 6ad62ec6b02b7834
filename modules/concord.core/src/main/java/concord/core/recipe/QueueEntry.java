package concord.core.recipe;

import static java.util.Comparator.comparingLong;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import concord.core.Change;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Lifetime;
import concord.core.Page;
import concord.core.Put;
import concord.core.Range;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.Written;
import concord.core.facade.StoreFacade;
import concord.core.request.LeaseRequest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// An entry in a wait queue: a key under a prefix, with its own lease. Entries are ordered by
/// create revision, so the queue is fair. Waiters watch their predecessors instead of polling.
final class QueueEntry implements AutoCloseable {

    private static final long LONGEST_NANOS = Long.MAX_VALUE / 2;

    /// Chosen lease ids lie above all revisions, and below 2^53, so that JSON keeps them exact.
    private static final long FIRST_LEASE_ID = 1L << 52;

    private static final SecureRandom LEASE_IDS = new SecureRandom();

    private static final Comparator<Entry> BY_ARRIVAL = comparingLong(Entry::createRevision);

    /// The rule that decides when an entry acquires.
    ///
    /// @param mark the suffix of the entry's own key
    /// @param counts selects the preceding keys that block it
    /// @param permits it acquires once fewer than this many of them remain
    record Queue(String mark, Predicate<String> counts, int permits) {}

    /// Reads the queue. It has applied the entry's own key, and each change that its watch reports.
    private final Store reads;

    private final Key key;
    private final KeptLease lease;
    private final long revision;

    private QueueEntry(Store reads, Key key, KeptLease lease, long revision) {
        this.reads = reads;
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
        LongFunction<Put> put =
                id -> Put.of(prefix + HexFormat.of().toHexDigits(id) + queue.mark, value).lease(id);
        QueueEntry queued = null;
        boolean held = false;
        try {
            queued =
                    store instanceof StoreFacade member && member.handler().grantsWithPut()
                            ? joinInOneRound(member, ttl, put)
                            : join(store, ttl, put);
            held = queued.await(prefix, queue, patience) && queued.isKept();
            if (!held) {
                return Optional.empty();
            }
            KeyWatch.start(store, queued.key, queued.lease);
            return Optional.of(queued);
        } catch (ConcordException.NotFound e) {
            return Optional.empty(); // this process was paused for longer than the TTL
        } finally {
            if (queued != null && !held) {
                queued.close();
            }
        }
    }

    /// Joins through a member in this process. That has applied the put when it returns, so its
    /// reads need no barrier: predecessors only leave, and a stale list can only have too many.
    private static QueueEntry joinInOneRound(
            StoreFacade member, Duration ttl, LongFunction<Put> ofLease) {
        long id = LEASE_IDS.nextLong(FIRST_LEASE_ID, 2 * FIRST_LEASE_ID);
        Put put = ofLease.apply(id);
        Stopwatch asked = Stopwatch.start();
        Written written =
                member.handler().handle(new LeaseRequest.GrantAndPut(ttl, put), member.context());
        return new QueueEntry(
                member.reading(Consistency.EVENTUAL),
                put.key(),
                new KeptLease(member, id, Lifetime.checked(ttl), asked),
                written.revision());
    }

    /// Joins through a client, or while the cluster has members of 0.2.0.
    private static QueueEntry join(Store store, Duration ttl, LongFunction<Put> ofLease) {
        KeptLease lease = KeptLease.grant(store, ttl);
        try {
            Put put = ofLease.apply(lease.id());
            return new QueueEntry(store, put.key(), lease, store.put(put).revision());
        } catch (RuntimeException | Error e) {
            lease.close(); // a put that failed may have taken effect anyway
            throw e;
        }
    }

    /// Returns the identity at the head of a queue, if any; the empty string if it is anonymous.
    static Optional<String> first(Store store, String prefix) {
        try (Stream<Entry> entries = store.stream(Range.prefix(prefix))) {
            return entries.filter(entry -> belongsTo(prefix, entry))
                    .min(BY_ARRIVAL)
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
    private boolean await(String prefix, Queue queue, Duration patience) {
        long deadline = deadline(patience);
        Range all = Range.prefix(prefix).withoutValues().limit(Integer.MAX_VALUE);
        while (true) {
            Page page = reads.list(all);
            List<Entry> ahead = ahead(page, prefix, queue);
            if (ahead.size() < queue.permits) {
                return true;
            }
            // With a single permit, only the immediate predecessor is watched, which avoids a
            // thundering herd.
            Watch watch =
                    queue.permits == 1
                            ? Watch.key(Collections.max(ahead, BY_ARRIVAL).key())
                            : Watch.prefix(prefix);
            if (!awaitRemoval(watch.from(page.revision() + 1), deadline)) {
                return false;
            }
        }
    }

    /// Returns the predecessors that block this entry.
    private List<Entry> ahead(Page page, String prefix, Queue queue) {
        List<Entry> ahead = new ArrayList<>();
        boolean isQueued = false;
        for (Entry entry : page.entries()) {
            isQueued |= entry.key().equals(key);
            if (entry.createRevision() < revision
                    && belongsTo(prefix, entry)
                    && queue.counts.test(entry.key().toString())) {
                ahead.add(entry);
            }
        }
        if (!isQueued) {
            throw new ConcordException.NotFound(
                    "the queue entry '" + key + "' expired while waiting");
        }
        return ahead;
    }

    private boolean awaitRemoval(Watch watch, long deadline) {
        try (Watcher watcher = reads.watch(watch.only(Change.Type.DELETE, Change.Type.EXPIRE))) {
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
