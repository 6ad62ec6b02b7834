package concord.telemetry.metrics;

import static concord.telemetry.metrics.Histograms.seconds;

import concord.core.Store;
import concord.core.recipe.Claim;
import concord.core.recipe.LockMonitor;
import concord.core.recipe.LockObserver;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.Histogram;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// Measures the locks that the application takes through its embedded member.
final class LockMetrics implements LockObserver {

    /// All series of one group. They appear together, so that the first loss is an increase.
    private static final class Series {
        final Map<Outcome, LongAdder> attempts = new EnumMap<>(Outcome.class);
        final Histogram waited = Histograms.ofLongSeconds();
        final Histogram held = Histograms.ofLongSeconds();
        final LongAdder losses = new LongAdder();
        final AtomicLong waiters = new AtomicLong();

        Series() {
            for (Outcome outcome : Outcome.values()) {
                attempts.put(outcome, new LongAdder());
            }
        }
    }

    private final Map<Group, Series> byGroup = new ConcurrentHashMap<>();

    private volatile @Nullable LockMonitor monitor;

    /// One group exists from the start, so that a member without locks shows zeros.
    LockMetrics() {
        byGroup.put(new Group(Claim.Kind.LOCK, Group.OTHER), new Series());
    }

    /// Begins to measure the locks of a store.
    void observe(Store store) {
        LockMonitor ofStore = LockMonitor.of(store);
        ofStore.add(this);
        monitor = ofStore;
    }

    private Series of(Group group) {
        return byGroup.computeIfAbsent(group, first -> new Series());
    }

    @Override
    public void attemptBegan(Group group) {
        of(group).waiters.incrementAndGet();
    }

    @Override
    public void attemptEnded(Group group, Outcome outcome, long waitedNanos) {
        Series series = of(group);
        series.waiters.decrementAndGet();
        Objects.requireNonNull(series.attempts.get(outcome)).increment();
        series.waited.observe(seconds(waitedNanos));
    }

    @Override
    public void holdEnded(Group group, boolean isLost, long heldNanos) {
        Series series = of(group);
        series.held.observe(seconds(heldNanos));
        if (isLost) {
            series.losses.increment();
        }
    }

    List<MetricFamilySamples> collect() {
        Family attempts =
                Family.counter(
                        "concord_lock_attempts_total",
                        "Finished attempts of this process to acquire a lock.",
                        "kind",
                        "name",
                        "outcome");
        Family waited =
                Family.histogram(
                        "concord_lock_wait_seconds",
                        "Time that an attempt to acquire a lock took, whatever its outcome.",
                        "kind",
                        "name");
        Family held =
                Family.histogram(
                        "concord_lock_hold_seconds",
                        "Time from acquiring a lock until its release or loss.",
                        "kind",
                        "name");
        Family losses =
                Family.counter(
                        "concord_lock_losses_total",
                        "Locks that expired or were broken while this process held them.",
                        "kind",
                        "name");
        Family waiters =
                Family.gauge(
                        "concord_lock_waiters",
                        "Threads of this process that are trying to acquire a lock.",
                        "kind",
                        "name");
        byGroup.forEach((group, series) -> {
            String kind = group.kind().toString();
            String name = group.name();
            series.attempts.forEach(
                    (outcome, count) -> attempts.add(count.sum(), kind, name, outcome.toString()));
            waited.add(series.waited, kind, name);
            held.add(series.held, kind, name);
            losses.add(series.losses.sum(), kind, name);
            waiters.add(series.waiters.get(), kind, name);
        });
        return List.of(
                attempts.done(),
                waited.done(),
                held.done(),
                losses.done(),
                waiters.done(),
                problems());
    }

    private MetricFamilySamples problems() {
        Family problems =
                Family.gauge(
                        "concord_lock_problems",
                        "Elections and groups of partitions from which this process stays out.",
                        "kind");
        LockMonitor known = monitor;
        for (Claim.Kind kind : List.of(Claim.Kind.ELECTION, Claim.Kind.PARTITION)) {
            problems.add(known == null ? 0 : known.problems(kind).size(), kind.toString());
        }
        return problems.done();
    }
}
