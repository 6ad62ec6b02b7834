package concord.core;

import java.time.Duration;
import java.time.Instant;

/// A lease, which ties the lifetime of several keys together. The keys attached to it ([Put#lease])
/// are removed atomically when it expires or is revoked. Expiry is based on log time, so a leader
/// change neither extends nor shortens it.
///
/// @param id the id; the store never assigns one twice, but a caller may choose it again
/// @param ttl the time to live after the grant or the latest keep-alive
/// @param expiresAt the expiry in log time
public record Lease(long id, Duration ttl, Instant expiresAt) {}
