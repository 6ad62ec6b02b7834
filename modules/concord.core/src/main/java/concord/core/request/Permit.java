package concord.core.request;

/// The part of the replicated state that allowed a write. The member that checked the write may
/// lag, so the write takes effect only if that part is still the same when it is applied.
///
/// A digest stands in for a version: it needs no place in a snapshot, and a token's digest does not
/// change with other tokens.
public sealed interface Permit {

    /// The permit of a caller without credentials.
    Permit ANONYMOUS = new Anonymous();

    /// No attribute requires a login.
    record Anonymous() implements Permit {}

    /// A token exists, and its grants have this digest.
    record OfToken(String id, long digest) implements Permit {}

    /// The attributes, which hold the users of protocol modules, have this digest.
    record OfAttributes(long digest) implements Permit {}
}
