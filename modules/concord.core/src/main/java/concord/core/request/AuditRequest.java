package concord.core.request;

import concord.core.audit.AuditAnchor;
import concord.core.audit.AuditCounts;
import concord.core.audit.AuditQuery;
import concord.core.audit.AuditStatistics;
import concord.core.audit.AuditVerdict;
import concord.core.spi.OperationKind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Requests about a member's audit trail.
public sealed interface AuditRequest<R> extends Request<R> {

    /// Finds lines.
    record Find(AuditQuery query) implements AuditRequest<Stream<String>> {
        @Override
        public OperationKind kind() {
            return OperationKind.AUDIT_QUERY;
        }
    }

    /// Reads all lines.
    record Export() implements AuditRequest<Stream<String>> {
        @Override
        public OperationKind kind() {
            return OperationKind.AUDIT_QUERY;
        }
    }

    /// Checks the chain of lines.
    record Verify(List<AuditAnchor> known) implements AuditRequest<AuditVerdict> {

        /// Keeps a copy.
        public Verify {
            known = List.copyOf(known);
        }

        @Override
        public OperationKind kind() {
            return OperationKind.AUDIT_VERIFY;
        }
    }

    /// Counts its lines.
    record GetStatistics() implements AuditRequest<AuditStatistics> {
        @Override
        public OperationKind kind() {
            return OperationKind.AUDIT_STATS;
        }
    }

    /// Begins another file.
    record Rotate() implements AuditRequest<Changed> {
        @Override
        public OperationKind kind() {
            return OperationKind.AUDIT_ROTATE;
        }
    }

    /// Counts the lines written since the member started.
    record GetCounts() implements AuditRequest<AuditCounts> {
        @Override
        public @Nullable OperationKind kind() {
            return null;
        }
    }
}
