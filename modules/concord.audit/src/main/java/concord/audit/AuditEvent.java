package concord.audit;

import concord.core.spi.OperationCall;
import concord.core.spi.OperationEnd;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// An item in the audit queue: an event to record or an instruction for the writer. It is created
/// on the caller's thread, so it neither copies nor formats anything.
abstract sealed class AuditEvent {

    /// The link to the adjacent item in the queue.
    @Nullable AuditEvent next;

    /// An operation that has ended.
    static final class Asked extends AuditEvent {
        final OperationCall call;
        final OperationEnd end;

        /// The request id; empty outside a request.
        final String request;

        /// When it ended, in microseconds.
        final long micros;

        Asked(OperationCall call, OperationEnd end, String request, long micros) {
            this.call = call;
            this.end = end;
            this.request = request;
            this.micros = micros;
        }
    }

    /// A lifecycle event of the member or the trail.
    static final class Told extends AuditEvent {
        final String operation;
        final String result;
        final long micros;

        /// Alternating names and values; a value is a string or a number.
        final List<Object> metadata;

        Told(String operation, String result, long micros, Object... metadata) {
            this.operation = operation;
            this.result = result;
            this.micros = micros;
            this.metadata = List.of(metadata);
        }
    }

    /// An action to run once all earlier items have been written.
    static final class Mark extends AuditEvent {

        /// The action.
        enum Kind {
            /// Only signal completion.
            FLUSH,
            /// Start a new file.
            ROTATE
        }

        final Kind kind;
        final CompletableFuture<Void> done = new CompletableFuture<>();

        Mark(Kind kind) {
            this.kind = kind;
        }
    }
}
