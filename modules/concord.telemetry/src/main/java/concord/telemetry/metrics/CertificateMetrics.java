package concord.telemetry.metrics;

import concord.core.spi.Certificates;
import io.prometheus.client.Collector.MetricFamilySamples;
import java.security.cert.X509Certificate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/// The expiry of each certificate that a port presents or trusts.
///
/// It asks the ports instead of reading their files, because a port keeps its old certificate while
/// the new files are unusable.
final class CertificateMetrics {

    private final List<Certificates> ports = new CopyOnWriteArrayList<>();

    void add(Certificates port) {
        ports.add(port);
    }

    MetricFamilySamples collect() {
        // Ports may share a setting, and a scrape must not repeat a series.
        Map<List<String>, Long> expiries = new LinkedHashMap<>();
        for (Certificates port : ports) {
            port.inUse()
                    .forEach((setting, certificates) -> {
                        for (X509Certificate it : certificates) {
                            long expiry = it.getNotAfter().toInstant().getEpochSecond();
                            expiries.merge(labels(setting, it), expiry, Math::min);
                        }
                    });
        }
        Family family =
                Family.gauge(
                        "concord_certificate_expiry_timestamp_seconds",
                        "Time at which a certificate or trusted CA in use expires.",
                        "setting",
                        "subject",
                        "serial");
        expiries.forEach((labels, expiry) -> family.add(expiry, labels.toArray(String[]::new)));
        return family.done();
    }

    private static List<String> labels(String setting, X509Certificate certificate) {
        return List.of(
                setting,
                certificate.getSubjectX500Principal().getName(),
                certificate.getSerialNumber().toString(16));
    }
}
