package concord.telemetry.metrics;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.face.AccessFace;
import concord.core.request.ProtocolRequest;
import java.net.URI;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// etcd's health checks on the metrics port. A kubelet probes them there, because it has no
/// certificate for the client port.
final class HealthProbes {

    static final Set<String> PATHS = Set.of("/health", "/livez", "/readyz");

    private volatile @Nullable AccessFace member;

    /// Until this is called, every probe fails.
    void serving(Concord concord) {
        member = (AccessFace) concord.access();
    }

    /// Whether a read succeeds: a local one for liveness, and otherwise one that needs a majority.
    boolean passes(URI probe) {
        AccessFace opened = member;
        if (opened == null) {
            return false;
        }
        boolean local =
                probe.getPath().equals("/livez")
                        || String.valueOf(probe.getQuery()).contains("serializable=true");
        try {
            Consistency level = local ? Consistency.EVENTUAL : Consistency.STRONG;
            // Unlike a get, this request is neither counted nor audited.
            opened.handler()
                    .handle(new ProtocolRequest.GetRevision(), opened.context().reading(level));
            return true;
        } catch (ConcordException e) {
            return false;
        }
    }
}
