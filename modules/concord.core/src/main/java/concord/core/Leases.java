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
