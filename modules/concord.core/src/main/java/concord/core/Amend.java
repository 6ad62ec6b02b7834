package concord.core;

import java.util.Optional;

/// Writes an existing key like a [Put], but can keep its value or its lifetime. If the key is
/// absent, the call or the whole transaction fails with [ConcordException.NotFound].
///
/// @param key the key
/// @param value its new value; empty to keep the value
/// @param lifetime its new lifetime; empty to keep its lease or its expiry
/// @param returnsPrevious whether the result includes the previous entry
public record Amend(
        Key key, Optional<Value> value, Optional<Lifetime> lifetime, boolean returnsPrevious)
        implements Mutation<Written> {}
