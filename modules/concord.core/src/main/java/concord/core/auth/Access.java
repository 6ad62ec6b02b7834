package concord.core.auth;

import concord.core.Backups;
import concord.core.Cluster;
import concord.core.Status;
import concord.core.Store;
import concord.core.audit.AuditTrail;
import java.util.Optional;

/// A view of a member restricted to one caller's permissions.
///
/// The token and its permissions are checked on every call, so an instance is safe to retain. A
/// call throws [concord.core.ConcordException.Unauthorized] if the token is invalid, and
/// [concord.core.ConcordException.Forbidden] if it lacks a permission. A rejected call has no
/// effect.
public interface Access {

    /// Returns the caller's token; empty for the embedding application and when `auth.enabled` is
    /// off.
    Optional<Token> token();

    /// Returns the store.
    Store store();

    /// Returns the cluster membership, which any token may read and only admins may change.
    Cluster cluster();

    /// Returns the member's current status. Any token may read it.
    Status status();

    /// Returns the token API, which requires an admin.
    Tokens tokens();

    /// Returns the role API, which requires an admin.
    AccessRoles roles();

    /// Returns the backup API, which requires an admin.
    Backups backups();

    /// Returns this member's audit trail, which requires an admin. Its methods throw
    /// [concord.core.ConcordException.NotFound] if auditing is disabled.
    AuditTrail audit();
}
