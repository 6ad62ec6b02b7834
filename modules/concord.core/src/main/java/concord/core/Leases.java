package concord.core;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Manages leases. Grants, keep-alives and revocations are writes, as durable as any other.
public interface Leases {

    /// Grants a lease. Its id is the revision of the grant.
    ///
    /// @throws ConcordException.InvalidRequest if `ttl` is not positive or exceeds
    ///   [Lifetime#LONGEST_TTL]
    Lease grant(Duration ttl);

    /// Grants a lease with a chosen id, which may be any number but 0. It takes no revision.
    ///
    /// @throws ConcordException.ConditionFailed if a lease with this id exists
    default Lease grant(long id, Duration ttl) {
        throw new UnsupportedOperationException(getClass() + " does not support chosen lease ids");
    }

    /// Renews a lease for its full TTL, starting now.
    ///
    /// @throws ConcordException.NotFound if the lease has expired or does not exist
    Lease keepAlive(long id);

    /// Revokes a lease and deletes its keys in one revision.
    ///
    /// @throws ConcordException.NotFound if the lease has expired or does not exist
    void revoke(long id);

    /// Returns a lease, or empty if it has expired or does not exist.
    Optional<Lease> get(long id);

    /// Returns the keys attached to a lease in key order, or an empty list if there is no such
    /// lease.
    List<Key> keys(long id);

    /// Returns all leases, sorted by id.
    List<Lease> list();
}
