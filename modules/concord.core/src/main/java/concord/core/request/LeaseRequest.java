package concord.core.request;

import concord.core.Key;
import concord.core.Lease;
import concord.core.Lifetime;
import concord.core.spi.OperationKind;
import concord.core.spi.Subject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Requests about leases.
public sealed interface LeaseRequest<R> extends Request<R> {

    /// Grants a lease.
    record Grant(Duration ttl) implements LeaseRequest<Lease> {
        @Override
        public OperationKind kind() {
            return OperationKind.LEASE_GRANT;
        }
    }

    /// Grants a lease with a chosen id.
    record GrantChosen(long id, Duration ttl) implements LeaseRequest<Lease> {
        /// Rejects the id 0.
        public GrantChosen {
            var unused = new Lifetime.Leased(id);
        }

        @Override
        public OperationKind kind() {
            return OperationKind.LEASE_GRANT;
        }

        @Override
        public Subject subject() {
            return LeaseRequest.subject(id);
        }
    }

    /// Keeps a lease alive.
    record KeepAlive(long id) implements LeaseRequest<Lease> {
        @Override
        public OperationKind kind() {
            return OperationKind.LEASE_KEEP_ALIVE;
        }

        @Override
        public Subject subject() {
            return LeaseRequest.subject(id);
        }
    }

    /// Ends a lease, and with it its keys.
    record Revoke(long id) implements LeaseRequest<Changed> {
        @Override
        public OperationKind kind() {
            return OperationKind.LEASE_REVOKE;
        }

        @Override
        public Subject subject() {
            return LeaseRequest.subject(id);
        }
    }

    /// Describes a lease.
    record Get(long id) implements LeaseRequest<Optional<Lease>> {
        @Override
        public OperationKind kind() {
            return OperationKind.LEASE_GET;
        }

        @Override
        public Subject subject() {
            return LeaseRequest.subject(id);
        }
    }

    /// Lists the keys of a lease.
    record Keys(long id) implements LeaseRequest<List<Key>> {
        @Override
        public OperationKind kind() {
            return OperationKind.LEASE_KEYS;
        }

        @Override
        public Subject subject() {
            return LeaseRequest.subject(id);
        }
    }

    /// Lists all leases.
    record ListAll() implements LeaseRequest<List<Lease>> {
        @Override
        public OperationKind kind() {
            return OperationKind.LEASE_LIST;
        }
    }

    private static Subject subject(long id) {
        return Subject.named(Long.toString(id));
    }
}
