/// Authentication and authorization. A [concord.core.auth.Token] has roles, and each
/// [concord.core.auth.AccessRole] grants permissions on key prefixes.
package concord.core.auth;
