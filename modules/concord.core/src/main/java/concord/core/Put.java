package concord.core;

import java.time.Duration;

/// Sets the value and the lifetime of a key. A put without a time to live clears an existing one.
/// Start with [#of]; each refinement returns a copy.
///
/// @param key the key
/// @param value its new value
/// @param lifetime its time to live or lease
/// @param condition the condition under which the write takes effect
/// @param compression whether to deflate the value; this option is not replicated
/// @param returnsPrevious whether the result includes the previous entry
public record Put(
        Key key,
        Value value,
        Lifetime lifetime,
        Condition condition,
        Compression compression,
        boolean returnsPrevious)
        implements Mutation<Written> {

    /// @throws ConcordException.InvalidRequest when there is no value
    public Put {
        SoleCondition.requireOneKey(condition);
        if (value == null) {
            throw new ConcordException.InvalidRequest(
                    "the value is null: to remove a key, delete it; to store a JSON null, put"
                            + " Value.json(\"null\")");
        }
    }

    /// Sets `key` to `value`.
    public static Put of(Key key, Value value) {
        return new Put(key, value, Lifetime.UNLIMITED, Condition.ALWAYS, Compression.AUTO, false);
    }

    /// Sets `key` to `value`.
    public static Put of(String key, Value value) {
        return of(Key.of(key), value);
    }

    /// A copy with a time to live.
    ///
    /// @throws ConcordException.InvalidRequest if it is not positive or exceeds
    ///   [Lifetime#LONGEST_TTL]
    public Put ttl(Duration ttl) {
        return withSole(Lifetime.ttl(ttl));
    }

    /// A copy that attaches the key to a lease.
    public Put lease(long id) {
        return withSole(Lifetime.lease(id));
    }

    private Put withSole(Lifetime next) {
        if (!lifetime.equals(Lifetime.UNLIMITED) && lifetime.getClass() != next.getClass()) {
            throw new ConcordException.InvalidRequest(
                    "a key can have a TTL or a lease, but not both; to replace one by the other,"
                            + " call lifetime(…)");
        }
        return lifetime(next);
    }

    /// A copy with this lifetime.
    public Put lifetime(Lifetime lifetime) {
        return new Put(key, value, lifetime, condition, compression, returnsPrevious);
    }

    /// A copy that takes effect only if the condition holds. Otherwise the call throws nothing, and
    /// [Written#done] is false.
    ///
    /// @throws ConcordException.InvalidRequest if it already has a condition; use a [Txn] for
    ///   several
    public Put when(Condition condition) {
        Condition only = SoleCondition.of(this.condition, condition);
        return new Put(key, value, lifetime, only, compression, returnsPrevious);
    }

    /// A copy with this compression.
    public Put compression(Compression wanted) {
        return new Put(key, value, lifetime, condition, wanted, returnsPrevious);
    }

    /// A copy with another value.
    public Put value(Value other) {
        return new Put(key, other, lifetime, condition, compression, returnsPrevious);
    }

    /// A copy whose result includes the previous entry.
    public Put returningPrevious() {
        return new Put(key, value, lifetime, condition, compression, true);
    }
}
