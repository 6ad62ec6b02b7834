package concord.core.spi;

import concord.core.ErrorCode;
import java.util.Optional;
import java.util.OptionalLong;

/// The outcome of an operation.
///
/// @param failure the error, or empty on success; includes failed conditions, which the store
///   returns rather than throws
/// @param revision the store's revision after a write, or 0 if unknown
/// @param made the id of the created resource, such as a token or a lease
/// @param keys the number of keys changed, if that is known only on completion
/// @param durationNanos the duration
/// @param trace the trace context that an observer assigned, or else the caller's
public record OperationEnd(
        Optional<ErrorCode> failure,
        long revision,
        Optional<String> made,
        OptionalLong keys,
        long durationNanos,
        TraceContext trace) {

    /// Returns `ok` or the name of the error code.
    public String result() {
        return failure.map(ErrorCode::name).orElse("ok");
    }
}
