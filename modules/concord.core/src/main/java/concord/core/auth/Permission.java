package concord.core.auth;

import java.util.Locale;

/// An action that a [Grant] allows on the keys under its prefix. Ordinals are stored in the log, so
/// new constants must be appended.
public enum Permission {
    /// Get, list, count, query and watch keys, and test them in a condition or a compare.
    READ,
    /// Put and touch keys, and keep their leases alive.
    WRITE,
    /// Delete keys and revoke their leases.
    DELETE,
    /// Implies all other permissions. When granted on all keys, it also covers cluster membership,
    /// indexes, compaction, tokens, roles, backups and the audit trail.
    ADMIN;

    /// Returns the lower-case name used in requests.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
