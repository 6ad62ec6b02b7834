package concord.core.request;

import concord.core.Result;
import concord.core.Written;
import java.util.List;

/// The requests of a caller of a server about its locks and leaderships (ADR 51). Each is executed
/// and authorised as its [#write], and tells observers what that write is for.
public sealed interface HoldRequest<R> extends Request<R> {

    /// The write of keys that does it.
    KeyRequest<R> write();

    /// Takes a place in a queue, or keeps it while its caller waits.
    record Acquire(KeyRequest.Write<Written> write) implements HoldRequest<Written> {}

    /// Starts the TTL of each hold again, if it has lasted.
    record Renew(KeyRequest.ExecuteAll write) implements HoldRequest<List<Result>> {}

    /// Ends each hold, if it has lasted.
    record Release(KeyRequest.ExecuteAll write) implements HoldRequest<List<Result>> {}
}
