package concord.core;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/// A key with its value and metadata.
///
/// Jackson serializes the key as text (`0x…` if it is not UTF-8) and the value as its JSON, or as
/// Base64 if it is raw. It cannot read them back.
///
/// @param key the key
/// @param value the value; JSON `null` if only keys were requested
/// @param createRevision the revision that most recently created the key
/// @param modRevision the revision that last wrote it
/// @param version the number of writes since it was created, starting at 1
/// @param expiresAt its expiry in log time, if it has a TTL
/// @param lease the id of the lease that it is attached to, if any
public record Entry(
        Key key,
        Value value,
        long createRevision,
        long modRevision,
        long version,
        Optional<Instant> expiresAt,
        OptionalLong lease) {

    /// Creates an entry without a TTL or lease.
    public Entry(Key key, Value value, long createRevision, long modRevision, long version) {
        this(
                key,
                value,
                createRevision,
                modRevision,
                version,
                Optional.empty(),
                OptionalLong.empty());
    }

    /// Returns the remaining TTL, if any, at the given log time ([Store#now()]). The result is at
    /// least one millisecond, because the entry had not expired when it was read.
    public Optional<Duration> ttl(Instant now) {
        return expiresAt.map(end -> {
            Duration left = Duration.between(now, end);
            return left.toMillis() < 1 ? Duration.ofMillis(1) : left;
        });
    }
}
