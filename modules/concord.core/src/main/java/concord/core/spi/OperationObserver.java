package concord.core.spi;

import concord.core.Consistency;
import concord.core.ErrorCode;
import java.util.Optional;

/// Observes the start and end of operations from every API, including rejected ones. This is the
/// single source of operation data for metrics, auditing and tracing.
///
/// Implementations must be thread-safe.
public interface OperationObserver {

    /// Returns whether this observer subscribes to a kind of operation. Called once per kind, when
    /// the member opens.
    boolean hears(OperationKind kind);

    /// Returns whether to sample the read that is about to start. Called before every read of a
    /// subscribed kind, so it must take only a few nanoseconds: a single-key read takes about a
    /// hundred. Other operations are always observed.
    ///
    /// @param level the consistency level of the read
    default boolean wants(OperationKind kind, Consistency level) {
        return true;
    }

    /// Like [#wants(OperationKind, Consistency)], for observers whose sampling depends on the
    /// origin of the call.
    default boolean wants(OperationKind kind, Consistency level, Arrival arrival) {
        return wants(kind, level);
    }

    /// Called when an unsampled read ends.
    ///
    /// @param level the consistency level of the read
    /// @param failure the error, or empty on success
    default void passed(OperationKind kind, Consistency level, Optional<ErrorCode> failure) {
        // ignored by default
    }

    /// Called when an unsampled read fails authentication or authorization. Other rejected
    /// operations are observed through [#begin].
    ///
    /// @param why `UNAUTHORIZED` or `FORBIDDEN`
    default void denied(OperationCall call, ErrorCode why) {
        // ignored by default
    }

    /// Called on the caller's thread when an operation starts, before authorization. May block.
    ///
    /// @throws concord.core.ConcordException to veto the operation; the caller receives the first
    ///   observer's veto, and other observers see the operation fail
    Observation begin(OperationCall call);

    /// The observation of one running operation.
    @FunctionalInterface
    interface Observation {

        /// An observation that does nothing.
        Observation NONE = operationEnd -> {};

        /// Returns the trace context for the operation. It is [TraceContext#current] during
        /// execution and is passed to every observer at the end.
        default TraceContext trace() {
            return TraceContext.NONE;
        }

        /// Called once when the operation ends. For a synchronous call it runs on the caller's
        /// thread, before the call returns. For an asynchronous call it runs on the thread that
        /// completes the future, and must not block.
        void ended(OperationEnd end);
    }
}
