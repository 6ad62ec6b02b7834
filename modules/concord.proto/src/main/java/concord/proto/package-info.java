/// Converts between gRPC messages and the store's values, for servers and clients.
///
/// An invalid request is refused with [concord.core.ConcordException.InvalidRequest].
package concord.proto;
