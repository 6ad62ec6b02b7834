package concord.core.request;

import concord.core.audit.AuditAnchor;
import concord.core.audit.AuditCounts;
import concord.core.audit.AuditQuery;
import concord.core.audit.AuditStatistics;
import concord.core.audit.AuditVerdict;
import java.util.List;
import java.util.stream.Stream;

/// Requests about a member's audit trail.
public sealed interface AuditRequest<R> extends Request<R> {

    /// Finds lines.
    record Find(AuditQuery query) implements AuditRequest<Stream<String>> {}

    /// Reads all lines.
    record Export() implements AuditRequest<Stream<String>> {}

    /// Checks the chain of lines.
    record Verify(List<AuditAnchor> known) implements AuditRequest<AuditVerdict> {

        /// Keeps a copy.
        public Verify {
            known = List.copyOf(known);
        }
    }

    /// Counts its lines.
    record GetStatistics() implements AuditRequest<AuditStatistics> {}

    /// Begins another file.
    record Rotate() implements AuditRequest<Changed> {}

    /// Counts the lines written since the member started.
    record GetCounts() implements AuditRequest<AuditCounts> {}
}
