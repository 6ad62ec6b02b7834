package concord.telemetry.metrics;

import concord.core.Concord;
import concord.core.Settings;
import concord.core.spi.Certificates;
import concord.core.spi.Event;
import concord.core.spi.Observer;
import concord.core.spi.OperationObserver;
import concord.core.spi.OperatorPage;
import concord.core.spi.RequestObserver;
import io.prometheus.client.Collector;
import io.prometheus.client.Collector.MetricFamilySamples;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.exporter.common.TextFormat;
import io.prometheus.client.hotspot.BufferPoolsExports;
import io.prometheus.client.hotspot.ClassLoadingExports;
import io.prometheus.client.hotspot.GarbageCollectorExports;
import io.prometheus.client.hotspot.MemoryPoolsExports;
import io.prometheus.client.hotspot.StandardExports;
import io.prometheus.client.hotspot.ThreadExports;
import io.prometheus.client.hotspot.VersionInfoExports;
import java.io.IOException;
import java.io.StringWriter;
import java.io.Writer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The metrics of a member and its process.
///
/// It is thread-safe. The thread that opens the member sets it once, and each scrape reads it.
final class Metrics implements Observer, OperatorPage {

    private final CollectorRegistry registry = new CollectorRegistry();
    private final OperationMetrics operations = new OperationMetrics();
    private final RequestMetrics requests = new RequestMetrics();
    private final EventMetrics events = new EventMetrics(InstantSource.system());
    private final LockMetrics locks = new LockMetrics();
    private final CertificateMetrics certificates = new CertificateMetrics();
    private final boolean hasEtcdNames;
    private volatile @Nullable Concord member;
    private volatile @Nullable LockCensus census;

    Metrics(boolean hasEtcdNames) {
        this.hasEtcdNames = hasEtcdNames;
        new StandardExports().register(registry);
        new MemoryPoolsExports().register(registry);
        new BufferPoolsExports().register(registry);
        new GarbageCollectorExports().register(registry);
        new ThreadExports().register(registry);
        new ClassLoadingExports().register(registry);
        new VersionInfoExports().register(registry);
        registry.register(new Own());
    }

    private final class Own extends Collector {
        @Override
        public List<MetricFamilySamples> collect() {
            List<MetricFamilySamples> all = new ArrayList<>();
            all.addAll(operations.collect());
            all.addAll(requests.collect());
            all.addAll(events.collect());
            all.addAll(locks.collect());
            Optional.ofNullable(census).ifPresent(it -> all.addAll(it.collect()));
            all.add(certificates.collect());
            Concord of = member;
            if (of != null) {
                all.addAll(MemberMetrics.collect(of.spi().vitals(), of.memory()));
                all.addAll(QuorumMetrics.collect(of.quorum(), of.settings()));
                all.add(
                        Family.gauge(
                                        "concord_alarms",
                                        "Number of faults that need an operator although the member may be ready.")
                                .add(of.alarms().size())
                                .done());
                all.add(
                        Family.gauge(
                                        "concord_log_memory_bytes",
                                        "Estimated heap used by the Raft log.")
                                .add(of.spi().logMemoryBytes())
                                .done());
                all.add(backupInterval(of.settings()));
            } else {
                all.addAll(MemberMetrics.opening());
            }
            if (hasEtcdNames) {
                all.addAll(EtcdMetrics.aliases(all));
                all.addAll(EtcdMetrics.server(operations.failedWrites()));
                all.addAll(EtcdMetrics.calls(requests.calls()));
            }
            return all;
        }
    }

    /// Returns the backup interval, for comparison with the age of the latest backup.
    private static MetricFamilySamples backupInterval(Settings settings) {
        return Family.gauge(
                        "concord_backup_interval_seconds",
                        "Interval of the leader's scheduled backups; 0 if disabled.")
                .add(settings.get(Settings.BACKUP_INTERVAL).toSeconds())
                .done();
    }

    @Override
    public void on(Event event) {
        events.on(event);
    }

    @Override
    public void logSynced(long nanos) {
        events.logSynced(nanos);
    }

    @Override
    public void tlsLoaded(Certificates port) {
        certificates.add(port);
    }

    @Override
    public Optional<OperationObserver> operations() {
        return Optional.of(operations);
    }

    @Override
    public Optional<RequestObserver> requests() {
        return Optional.of(requests);
    }

    @Override
    public void serving(Concord concord) {
        member = concord;
        census = new LockCensus(concord.store(), concord.status().revision());
        locks.observe(concord.store());
    }

    @Override
    public String path() {
        return "/metrics";
    }

    /// Selects OpenMetrics if the client accepts it, otherwise the Prometheus text format.
    @Override
    public String mediaType(Optional<String> accepted) {
        return TextFormat.chooseContentType(accepted.orElse(""));
    }

    @Override
    public void write(Writer writer, String mediaType) throws IOException {
        var page = new StringWriter();
        TextFormat.writeFormat(mediaType, page, registry.metricFamilySamples());
        writer.write(EtcdMetrics.withWholeNumbers(page.toString()));
    }
}
