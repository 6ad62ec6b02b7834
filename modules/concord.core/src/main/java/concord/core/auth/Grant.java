package concord.core.auth;

import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Range;
import concord.core.value.StoredKey;
import java.util.Optional;
import java.util.Set;

/// A set of permissions on the keys with a given prefix.
///
/// @param permissions the granted permissions
/// @param prefix the key prefix; empty for all keys
public record Grant(Set<Permission> permissions, Optional<Key> prefix) {

    /// Keeps a copy.
    ///
    /// @throws ConcordException.InvalidRequest if it permits nothing
    public Grant {
        permissions = Set.copyOf(permissions);
        if (permissions.isEmpty()) {
            throw new ConcordException.InvalidRequest(
                    "permissions of a grant are empty; it must have at least one of read, write,"
                            + " delete and admin");
        }
    }

    /// Returns a grant on all keys.
    public static Grant onAll(Permission first, Permission... more) {
        return new Grant(setOf(first, more), Optional.empty());
    }

    /// Returns a grant on the keys with a prefix. An empty prefix matches all keys.
    ///
    /// @throws ConcordException.InvalidKey if the prefix exceeds the maximum key length
    public static Grant onPrefix(String prefix, Permission first, Permission... more) {
        Optional<Key> key = prefix.isEmpty() ? Optional.empty() : Optional.of(Key.of(prefix));
        return new Grant(setOf(first, more), key);
    }

    private static Set<Permission> setOf(Permission first, Permission... more) {
        return Set.copyOf(java.util.EnumSet.of(first, more));
    }

    /// Returns whether this grant includes the permission, regardless of prefix.
    public boolean allows(Permission permission) {
        return permissions.contains(permission) || permissions.contains(Permission.ADMIN);
    }

    /// Returns whether this grant gives the permission on all keys.
    public boolean allowsEverywhere(Permission permission) {
        return prefix.isEmpty() && allows(permission);
    }

    /// Returns whether this grant gives the permission on a key.
    public boolean allows(Permission permission, Key key) {
        return allows(permission)
                && (prefix.isEmpty() || key.startsWith(StoredKey.of(prefix.get()).array()));
    }

    /// Returns whether this grant gives the permission on every possible key in a range, existing
    /// or not.
    public boolean allows(Permission permission, Range range) {
        return allows(permission) && (prefix.isEmpty() || holds(prefix.get(), range));
    }

    private static boolean holds(Key prefix, Range range) {
        byte[] bytes = StoredKey.of(prefix).array();
        if (range.from().isEmpty() || !range.from().get().startsWith(bytes)) {
            return false;
        }
        Optional<Key> end = StoredKey.endOfPrefix(bytes);
        if (end.isEmpty()) {
            return true; // no key comes after those of the prefix
        }
        return range.to()
                .map(to -> to.compareTo(end.get()))
                .map(order -> range.toInclusive() ? order < 0 : order <= 0)
                .orElse(false);
    }
}
