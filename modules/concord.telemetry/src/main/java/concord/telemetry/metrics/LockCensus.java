package concord.telemetry.metrics;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.Change;
import concord.core.Changes;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Entry;
import concord.core.Page;
import concord.core.Range;
import concord.core.Store;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.facade.StoreFacade;
import concord.core.hold.Layout;
import concord.core.hold.Layout.Ranked;
import concord.core.recipe.Claim.Kind;
import concord.core.recipe.LockMonitor;
import concord.core.recipe.LockObserver;
import io.prometheus.client.Collector.MetricFamilySamples;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;

/// Counts the holders and waiters in the store, whoever has put their keys. It reads this member's
/// keys and history at each scrape, so that a write pays nothing for it.
final class LockCensus {

    /// The kinds whose expiry is a lost hold. ShedLock lets the key of a finished job expire.
    private static final Set<Layout> EXPIRING =
            EnumSet.complementOf(EnumSet.of(Layout.SHEDLOCK, Layout.MEMBER));

    private record Labels(String kind, String name) {}

    /// The lock of the census guards it.
    private static final class Series {
        int holders;
        int waiters;
        long expiries;
    }

    private final Store store;
    private final LockMonitor names;
    private final ReentrantLock lock = new ReentrantLock();

    /// A series stays, so that the last release shows as zero.
    @GuardedBy("lock")
    private final Map<Labels, Series> all = new HashMap<>();

    /// The revision up to which expiries are counted.
    @GuardedBy("lock")
    private long counted;

    /// @param revision the revision after which expiries count
    LockCensus(Store member, long revision) {
        StoreFacade own = (StoreFacade) member;
        this.store =
                new StoreFacade(own.handler().unobserved(), own.context())
                        .reading(Consistency.EVENTUAL);
        this.names = LockMonitor.of(member);
        this.counted = revision;
        all.put(new Labels(Kind.LOCK.toString(), LockObserver.Group.OTHER), new Series());
    }

    List<MetricFamilySamples> collect() {
        Family holders =
                Family.gauge(
                        "concord_lock_holders",
                        "Holders of locks, leaders and owned partitions in the store.",
                        "kind",
                        "name");
        Family waiters =
                Family.gauge(
                        "concord_lock_queued",
                        "Waiters in the store's queues of locks and elections.",
                        "kind",
                        "name");
        Family expiries =
                Family.counter(
                        "concord_lock_expiries_total",
                        "Holds in the store that ended because they were not renewed in time.",
                        "kind",
                        "name");
        lock.lock();
        try {
            update();
            all.forEach((labels, series) -> {
                holders.add(series.holders, labels.kind, labels.name);
                waiters.add(series.waiters, labels.kind, labels.name);
                expiries.add(series.expiries, labels.kind, labels.name);
            });
        } finally {
            lock.unlock();
        }
        return List.of(holders.done(), waiters.done(), expiries.done());
    }

    @GuardedBy("lock")
    private void update() {
        try {
            long revision = counted;
            List<Page> pages = Layout.ROOTS.stream().map(it -> store.list(keys(it))).toList();
            for (Series series : all.values()) {
                series.holders = 0;
                series.waiters = 0;
            }
            for (Page page : pages) {
                revision = page.revision();
                count(page);
            }
            countExpiries(revision);
        } catch (ConcordException e) {
            // A member that is closing or loading a snapshot keeps its last figures.
        }
    }

    private static Range keys(String prefix) {
        return Range.prefix(prefix).withoutValues().limit(Integer.MAX_VALUE);
    }

    @GuardedBy("lock")
    private void count(Page page) {
        for (Ranked place : Layout.rank(page.entries())) {
            if (place.layout() != Layout.MEMBER) {
                Series series = seriesOf(place);
                if (place.ahead() == 0) {
                    series.holders++;
                } else {
                    series.waiters++;
                }
            }
        }
    }

    @GuardedBy("lock")
    private void countExpiries(long until) {
        while (counted < until) {
            try (Watcher past =
                    store.watch(Watch.all().only(Change.Type.EXPIRE).from(counted + 1))) {
                Optional<Changes> next = past.poll(Duration.ZERO);
                for (; next.isPresent() && counted < until; next = past.poll(Duration.ZERO)) {
                    counted = next.get().revision();
                    for (Change change : next.get().changes()) {
                        countExpiry(change.previous().orElseThrow());
                    }
                }
                counted = Math.max(counted, until);
            } catch (ConcordException.Compacted e) {
                counted = Math.max(counted + 1, e.oldestRevision() - 1);
            }
        }
    }

    @GuardedBy("lock")
    private void countExpiry(Entry gone) {
        Optional<Layout> layout = Layout.of(gone).filter(EXPIRING::contains);
        if (layout.isPresent() && wasFirst(layout.get(), gone)) {
            seriesOf(new Ranked(layout.get(), gone, 0)).expiries++;
        }
    }

    @GuardedBy("lock")
    private boolean wasFirst(Layout layout, Entry gone) {
        if (layout == Layout.PARTITION) {
            return true;
        }
        Page before = store.list(keys(Layout.queueOf(gone.key())).at(counted - 1));
        return layout.ahead(gone, before.entries()).findAny().isEmpty();
    }

    @GuardedBy("lock")
    private Series seriesOf(Ranked place) {
        Kind kind = Kind.valueOf(place.layout().name());
        var labels = new Labels(kind.toString(), names.groupOf(kind, place.name()).name());
        return all.computeIfAbsent(labels, _ -> new Series());
    }
}
