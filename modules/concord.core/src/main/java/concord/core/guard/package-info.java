/// Authenticates tokens and authorizes their requests. Remote calls from every API pass through
/// this package.
package concord.core.guard;
