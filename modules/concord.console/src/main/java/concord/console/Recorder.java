package concord.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.core.Concord;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.OperationObserver;
import concord.core.spi.OperatorPage;
import concord.core.spi.PeerReport;
import concord.core.spi.StoreMemory;
import concord.core.spi.Vitals;
import concord.core.value.Latencies;
import java.io.IOException;
import java.io.Writer;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Keeps ten minutes of measurements and the latest events, and serves them at `/api/v1/vitals`. An
/// operator who opens the console after an alert thus sees what led to it.
final class Recorder implements Observer, OperatorPage {

    private static final long INTERVAL_SECONDS = 2;

    private final Recent<ObjectNode> samples = new Recent<>(300);
    private final Recent<ObjectNode> events = new Recent<>(50);
    private final Latencies operations = new Latencies();
    private final Latencies commits = new Latencies();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    Thread.ofPlatform().daemon().name("concord-console").factory());
    private final Host host;
    private volatile Supplier<List<PeerReport>> peers = List::of;
    private volatile Optional<String> problem = Optional.empty();
    private long sampledAtNanos = System.nanoTime();

    Recorder(Host host) {
        this.host = host;
    }

    @Override
    public void serving(Concord concord) {
        peers = concord.spi()::peerReports;
        var _ =
                timer.scheduleWithFixedDelay(
                        () -> sample(concord), 0, INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    private void sample(Concord concord) {
        try {
            sample(concord.spi().vitals(), concord.memory());
            problem = Optional.empty();
        } catch (Throwable e) {
            String why = "the console cannot take measurements (" + e + "): restart the member";
            if (problem.isEmpty()) {
                System.getLogger("concord.console").log(Level.ERROR, why, e);
            }
            problem = Optional.of(why);
        }
    }

    @Override
    public Optional<String> problem() {
        return problem;
    }

    /// Ends a sampling interval. Runs on the timer thread only.
    private void sample(Vitals vitals, StoreMemory memory) {
        long now = System.nanoTime();
        Latencies traffic = operations.drain();
        ObjectNode sample =
                timestamped()
                        .put("interval_ms", Math.max(1, (now - sampledAtNanos) / 1_000_000))
                        .put("operations", traffic.count())
                        .put("p50_us", micros(traffic, 0.5))
                        .put("p99_us", micros(traffic, 0.99))
                        .put("commit_p50_us", micros(commits.drain(), 0.5))
                        .put("keys", vitals.status().keys())
                        .put("store_bytes", memory.heldBytes())
                        .put("store_max_bytes", memory.maxBytes())
                        .put("history_bytes", vitals.historyBytes());
        host.measure(sample);
        samples.add(sample);
        sampledAtNanos = now;
    }

    /// Returns a quantile of at least one microsecond, or null if nothing was recorded.
    static @Nullable Long micros(Latencies interval, double share) {
        return interval.count() == 0 ? null : Math.max(1, Math.round(interval.millis(share) * 1e3));
    }

    /// Any token may read the events, so causes and paths stay in the log.
    @Override
    public void on(Event event) {
        switch (event) {
            case Event.Committed committed -> commits.record(committed.nanos());
            case Event.LeaderChanged(var node, String leader, long term) ->
                    events.add(event("leader_changed").put("leader", leader).put("term", term));
            case Event.Opened opened -> events.add(event("started"));
            case Event.SnapshotFailed failed -> events.add(event("snapshot_failed"));
            case Event.BackupFailed backupFailed -> events.add(event("backup_failed"));
            case Event.BackupRestored restored -> events.add(event("backup_restored"));
            case Event.DiskFull diskFull -> events.add(event("disk_full"));
            case Event.DiskFreed diskFreed -> events.add(event("disk_freed"));
            case Event.Diverged diverged -> events.add(event("diverged"));
            default -> {}
        }
    }

    private static ObjectNode event(String type) {
        return timestamped().put("type", type);
    }

    private static ObjectNode timestamped() {
        Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
        return JsonNodeFactory.instance.objectNode().put("time", now.toString());
    }

    @Override
    public Optional<OperationObserver> operations() {
        return Optional.of(new Traffic(operations));
    }

    @Override
    public Optional<OperatorPage> page() {
        return Optional.of(this);
    }

    @Override
    public String path() {
        return "/api/v1/vitals";
    }

    @Override
    public String mediaType(Optional<String> accepted) {
        return "application/json";
    }

    @Override
    public void write(Writer writer, String mediaType) throws IOException {
        ObjectNode data = timestamped();
        host.describe(data);
        ArrayNode reports = data.putArray("peers");
        for (PeerReport peer : peers.get()) {
            reports.addObject()
                    .put("id", peer.id())
                    .put("version", peer.version().orElse(null))
                    .put(
                            "clock_offset_ms",
                            peer.clockOffset().map(Duration::toMillis).orElse(null));
        }
        data.putArray("events").addAll(events.list());
        data.putArray("samples").addAll(samples.list());
        writer.write(data.objectNode().put("status", "ok").set("data", data).toString());
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
