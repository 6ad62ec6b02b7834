package concord.core.request;

import concord.core.CountedRange;
import concord.core.Range;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.spi.OperationKind;
import concord.core.spi.Subject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Requests of a module that serves another system's protocol. They are not part of the public API.
public sealed interface ProtocolRequest<R> extends Request<R> {

    /// Evaluates a read-only transaction on one view of the local state, without a log entry.
    record Inspect(Txn txn) implements ProtocolRequest<TxnResult> {
        @Override
        public OperationKind kind() {
            if (KeyRequest.only(txn) instanceof CountedRange(Range range)) {
                return range.onlyKey().isPresent() ? OperationKind.KV_GET : OperationKind.KV_LIST;
            }
            return OperationKind.KV_GET_ALL;
        }

        @Override
        public Subject subject() {
            return Subject.of(txn);
        }
    }

    /// Reads the newest revision.
    record GetRevision() implements ProtocolRequest<Long> {
        @Override
        public @Nullable OperationKind kind() {
            return null;
        }
    }

    /// Lists the seats that the local member knows.
    record ListSeats() implements ProtocolRequest<List<Seat>> {
        @Override
        public @Nullable OperationKind kind() {
            return null;
        }
    }

    /// Changes a seat.
    record ChangeSeat(Seating.Change change, Seat seat) implements ProtocolRequest<Changed> {
        @Override
        public OperationKind kind() {
            return switch (change) {
                case RESERVE, PROMOTE -> OperationKind.CLUSTER_ADD;
                case CANCEL -> OperationKind.CLUSTER_REMOVE;
                case MOVE -> OperationKind.CLUSTER_REPLACE;
            };
        }

        @Override
        public Subject subject() {
            return Subject.named(seat.isVacant() ? seat.address() : seat.name());
        }
    }

    /// Reads an attribute.
    record GetAttribute(String name) implements ProtocolRequest<Attribute> {
        @Override
        public @Nullable OperationKind kind() {
            return null;
        }
    }

    /// Sets an attribute, provided that `next` follows its current version.
    ///
    /// @param kind the name of the change for observers; null to leave it unreported
    /// @param subject its subject for observers
    record SetAttribute(String name, Attribute next, @Nullable OperationKind kind, Subject subject)
            implements ProtocolRequest<Changed> {}
}
