package concord.etcd;

import com.google.protobuf.ByteString;
import concord.core.Range;
import concord.core.auth.Permission;
import concord.core.auth.Token;
import concord.core.spi.Principal;
import concord.etcd.pb.KeyPermission;
import concord.etcd.pb.StoredAccounts;
import concord.etcd.pb.StoredRole;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// One of etcd's users, as the store's authorisation sees it.
///
/// @param permissions those of all its roles, ordered by their first key
record User(Token token, boolean isRoot, List<KeyPermission> permissions) implements Principal {

    /// The name of the user that authentication needs, and of the role that may do everything.
    static final String ROOT = "root";

    static final Comparator<KeyPermission> BY_KEY =
            Comparator.comparing(KeyPermission::getKey, Keys.ORDER);

    /// The caller of a method that needs no credentials. Each address has its own rate limit.
    static User anyoneAt(String host) {
        return new User(token("etcd@" + host, "anyone"), true, List.of());
    }

    private static Token token(String id, String name) {
        return new Token(id, name, List.of("etcd"), Instant.EPOCH, Optional.empty());
    }

    static User of(String name, StoredAccounts accounts) {
        List<String> roles = accounts.getUsersOrThrow(name).getRolesList();
        return new User(
                token(id(name), name),
                roles.contains(ROOT),
                roles.stream()
                        .map(it -> accounts.getRolesOrDefault(it, StoredRole.getDefaultInstance()))
                        .flatMap(it -> it.getPermissionsList().stream())
                        .sorted(BY_KEY)
                        .toList());
    }

    /// The name of a user or a role in the audit trail.
    static String id(String name) {
        return "etcd:" + name;
    }

    /// Adjacent and overlapping permissions add up.
    @Override
    public boolean may(Permission wanted, Range range) {
        if (isRoot) {
            return true;
        }
        ByteString uncovered = range.from().map(Keys::bytes).orElse(Keys.ZERO);
        Optional<ByteString> end =
                range.to()
                        .map(Keys::bytes)
                        .map(it -> range.toInclusive() ? it.concat(Keys.ZERO) : it);
        for (KeyPermission it : permissions) {
            if (!includes(it, wanted)
                    || Keys.ORDER.compare(
                                    it.getKey().isEmpty() ? Keys.ZERO : it.getKey(), uncovered)
                            > 0) {
                continue;
            }
            if (it.getRangeEnd().equals(Keys.ZERO)) {
                return true;
            }
            ByteString reach =
                    it.getRangeEnd().isEmpty() ? it.getKey().concat(Keys.ZERO) : it.getRangeEnd();
            if (end.isPresent() && Keys.ORDER.compare(reach, end.get()) >= 0) {
                return true;
            }
            uncovered = Keys.ORDER.compare(reach, uncovered) > 0 ? reach : uncovered;
        }
        return false;
    }

    @Override
    public boolean maySomewhere(Permission wanted) {
        return isRoot || permissions.stream().anyMatch(it -> includes(it, wanted));
    }

    private static boolean includes(KeyPermission granted, Permission wanted) {
        KeyPermission.Type type = granted.getPermType();
        return switch (wanted) {
            case READ -> type == KeyPermission.Type.READ || type == KeyPermission.Type.READWRITE;
            case WRITE, DELETE ->
                    type == KeyPermission.Type.WRITE || type == KeyPermission.Type.READWRITE;
            case ADMIN -> false;
        };
    }
}
