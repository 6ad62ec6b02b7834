package concord.core.request;

import concord.core.Value;

/// A small replicated value outside the key space, in which a protocol module keeps its own state.
/// Snapshots and backups include it. Lists and watches do not.
///
/// @param version the number of times it was set
/// @param value its content
/// @param requiresLogin whether every network request needs credentials while this is set
public record Attribute(long version, Value value, boolean requiresLogin) {

    /// An attribute that was never set.
    public static final Attribute UNSET = new Attribute(0, Value.raw(new byte[0]), false);

    /// The version that follows this one.
    public Attribute next(byte[] content, boolean login) {
        return new Attribute(version + 1, Value.raw(content), login);
    }
}
