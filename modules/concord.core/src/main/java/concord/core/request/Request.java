package concord.core.request;

import concord.core.Entry;
import java.util.stream.Stream;

/// A request to a member. The type is sealed, so a handler that misses a request does not compile.
///
/// @param <R> the result, which includes the revision for a write
public sealed interface Request<R>
        permits KeyRequest,
                IndexRequest,
                LeaseRequest,
                HoldRequest,
                AccessRequest,
                MemberRequest,
                BackupRequest,
                AuditRequest,
                ProtocolRequest,
                Request.Pipelined,
                Request.Streamed {

    /// A request that can be answered asynchronously.
    sealed interface Pipelined<R> extends Request<R> permits KeyRequest.Update, KeyRequest.Read {}

    /// A request whose result is a stream. It ends when the last entry is read.
    sealed interface Streamed extends Request<Stream<Entry>>
            permits KeyRequest.StreamRange, KeyRequest.StreamFound, IndexRequest.LookUp {}
}
