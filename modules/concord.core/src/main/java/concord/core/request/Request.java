package concord.core.request;

import concord.core.Entry;
import concord.core.spi.OperationKind;
import concord.core.spi.Subject;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A request to a member. The type is sealed, so a handler that misses a request does not compile.
///
/// @param <R> the result, which includes the revision for a write
public sealed interface Request<R>
        permits KeyRequest,
                IndexRequest,
                LeaseRequest,
                AccessRequest,
                MemberRequest,
                BackupRequest,
                AuditRequest,
                ProtocolRequest,
                Request.Pipelined,
                Request.Streamed {

    /// Its name in metrics, traces and the audit trail; null if it is not observed.
    @Nullable OperationKind kind();

    /// The keys or the name that it concerns.
    default Subject subject() {
        return Subject.NONE;
    }

    /// A request that can be answered asynchronously.
    sealed interface Pipelined<R> extends Request<R> permits KeyRequest.Update, KeyRequest.Read {}

    /// A request whose result is a stream. It ends when the last entry is read.
    sealed interface Streamed extends Request<Stream<Entry>>
            permits KeyRequest.StreamRange, KeyRequest.StreamFound, IndexRequest.LookUp {}
}
