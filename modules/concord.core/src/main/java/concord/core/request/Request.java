package concord.core.request;

import concord.core.Entry;
import concord.core.spi.OperationKind;
import concord.core.spi.Subject;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Anything that a member can be asked. Sealed: what has to know every request does not compile
/// without a new one.
///
/// @param <R> the answer; that of a write has the revision which it made
public sealed interface Request<R>
        permits KeyRequest,
                IndexRequest,
                LeaseRequest,
                AccessRequest,
                MemberRequest,
                BackupRequest,
                AuditRequest,
                Request.Pipelined,
                Request.Streamed {

    /// What metrics, traces and the audit trail call it; null for what none of them counts.
    @Nullable OperationKind kind();

    /// What it is about.
    default Subject subject() {
        return Subject.NONE;
    }

    /// One whose caller need not wait for the answer.
    sealed interface Pipelined<R> extends Request<R> permits KeyRequest.Update, KeyRequest.Read {}

    /// One whose answer is read as it comes, and ends when the last entry is read.
    sealed interface Streamed extends Request<Stream<Entry>>
            permits KeyRequest.StreamRange, KeyRequest.StreamFound, IndexRequest.LookUp {}
}
