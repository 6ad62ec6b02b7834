package concord.core;

import java.time.Duration;

/// Sets a key's time to live, counted from now, and detaches the key from its lease. The new time
/// may be shorter, and the key need not have had one. Value, version and modification revision stay
/// unchanged.
///
/// @param key the key
/// @param ttl the time to live, in whole milliseconds
public record Touch(Key key, Duration ttl) implements Mutation<Touched> {

    /// Rounds up to whole milliseconds.
    ///
    /// @throws ConcordException.InvalidRequest when it is not positive, or over
    ///   [Lifetime#LONGEST_TTL]
    public Touch {
        ttl = Lifetime.checked(ttl);
    }

    /// Sets the time to live of `key`.
    public static Touch of(Key key, Duration ttl) {
        return new Touch(key, ttl);
    }

    /// Sets the time to live of `key`.
    public static Touch of(String key, Duration ttl) {
        return of(Key.of(key), ttl);
    }
}
