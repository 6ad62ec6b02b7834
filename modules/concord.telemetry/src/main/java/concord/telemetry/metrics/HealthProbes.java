package concord.telemetry.metrics;

import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Store;
import java.net.URI;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// etcd's health checks on the metrics port. A kubelet probes them there, because it has no
/// certificate for the client port.
final class HealthProbes {

    static final Set<String> PATHS = Set.of("/health", "/livez", "/readyz");

    private volatile @Nullable Store store;

    /// Until this is called, every probe fails.
    void serving(Store opened) {
        store = opened;
    }

    /// Whether a read succeeds: a local one for liveness, and otherwise one that needs a majority.
    boolean passes(URI probe) {
        Store opened = store;
        if (opened == null) {
            return false;
        }
        boolean local =
                probe.getPath().equals("/livez")
                        || String.valueOf(probe.getQuery()).contains("serializable=true");
        try {
            var _ = opened.reading(local ? Consistency.EVENTUAL : Consistency.STRONG).get("health");
            return true;
        } catch (ConcordException e) {
            return false;
        }
    }
}
