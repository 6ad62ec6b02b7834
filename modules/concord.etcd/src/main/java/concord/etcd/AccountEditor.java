package concord.etcd;

import com.google.protobuf.ByteString;
import concord.core.ConcordException;
import concord.core.auth.Token;
import concord.etcd.pb.GrantPermissionRequest;
import concord.etcd.pb.KeyPermission;
import concord.etcd.pb.RoleRequest;
import concord.etcd.pb.StoredAccounts;
import concord.etcd.pb.StoredRole;
import concord.etcd.pb.StoredUser;
import concord.etcd.pb.UserAddRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The rules for changing users and roles.
record AccountEditor(StoredAccounts.Builder accounts) {

    void enable() {
        EtcdError.NO_ROOT_USER.throwIf(!accounts.containsUsers(User.ROOT));
        EtcdError.NO_ROOT_ROLE.throwIf(!user(User.ROOT).getRolesList().contains(User.ROOT));
        accounts.setEnabled(true);
    }

    void disable() {
        accounts.setEnabled(false);
    }

    void addUser(UserAddRequest request) {
        String name = request.getName();
        EtcdError.USER_EMPTY.throwIf(name.isEmpty());
        EtcdError.USER_EXISTS.throwIf(accounts.containsUsers(name));
        if (request.getNameBytes().size() > Token.NAME_MAX_BYTES) {
            throw new ConcordException.InvalidRequest(
                    "a user name may have at most " + Token.NAME_MAX_BYTES + " bytes");
        }
        accounts.putUsers(name, StoredUser.getDefaultInstance());
        if (!request.getOptions().getNoPassword()) {
            setPassword(name, request.getPassword(), request.getHashedPassword());
        }
    }

    void setPassword(String name, String password, String hashed) {
        if (!hashed.isEmpty()) {
            throw EtcdError.unsupported("bcrypt hashes", "send the password itself");
        }
        accounts.putUsers(
                name, user(name).toBuilder().setPassword(Passwords.hash(password)).build());
    }

    void deleteUser(String name) {
        protectRoot(name);
        user(name);
        accounts.removeUsers(name);
    }

    void grantRole(String name, String role) {
        List<String> roles = user(name).getRolesList();
        EtcdError.ROLE_NOT_FOUND.throwIf(!role.equals(User.ROOT) && !accounts.containsRoles(role));
        setRoles(name, Stream.concat(roles.stream(), Stream.of(role)));
    }

    void revokeRole(String name, String role) {
        if (name.equals(User.ROOT)) {
            protectRoot(role);
        }
        EtcdError.ROLE_NOT_GRANTED.throwIf(!user(name).getRolesList().contains(role));
        removeRole(name, role);
    }

    private void removeRole(String name, String role) {
        setRoles(name, user(name).getRolesList().stream().filter(it -> !it.equals(role)));
    }

    private void setRoles(String name, Stream<String> roles) {
        accounts.putUsers(
                name,
                user(name).toBuilder()
                        .clearRoles()
                        .addAllRoles(roles.distinct().sorted().toList())
                        .build());
    }

    void addRole(String role) {
        EtcdError.ROLE_EMPTY.throwIf(role.isEmpty());
        EtcdError.ROLE_EXISTS.throwIf(accounts.containsRoles(role));
        accounts.putRoles(role, StoredRole.getDefaultInstance());
    }

    void deleteRole(String role) {
        protectRoot(role);
        role(role);
        accounts.removeRoles(role);
        List.copyOf(accounts.getUsersMap().keySet()).forEach(name -> removeRole(name, role));
    }

    void grant(GrantPermissionRequest request) {
        EtcdError.PERMISSION_NOT_GIVEN.throwIf(!request.hasPerm());
        KeyPermission added = request.getPerm();
        List<KeyPermission> permissions =
                without(request.getName(), added.getKey(), added.getRangeEnd());
        permissions.add(added);
        permissions.sort(User.BY_KEY);
        accounts.putRoles(
                request.getName(), StoredRole.newBuilder().addAllPermissions(permissions).build());
    }

    void revoke(RoleRequest request) {
        String role = request.getRole();
        List<KeyPermission> left = without(role, request.getKey(), request.getRangeEnd());
        EtcdError.PERMISSION_NOT_GRANTED.throwIf(left.size() == role(role).getPermissionsCount());
        accounts.putRoles(role, StoredRole.newBuilder().addAllPermissions(left).build());
    }

    private List<KeyPermission> without(String role, ByteString key, ByteString end) {
        List<KeyPermission> permissions = new ArrayList<>(role(role).getPermissionsList());
        permissions.removeIf(it -> it.getKey().equals(key) && it.getRangeEnd().equals(end));
        return permissions;
    }

    private StoredUser user(String name) {
        EtcdError.USER_NOT_FOUND.throwIf(!accounts.containsUsers(name));
        return accounts.getUsersOrThrow(name);
    }

    private StoredRole role(String name) {
        EtcdError.ROLE_NOT_FOUND.throwIf(!accounts.containsRoles(name));
        return accounts.getRolesOrThrow(name);
    }

    private void protectRoot(String name) {
        EtcdError.INVALID_AUTH_MANAGEMENT.throwIf(accounts.getEnabled() && name.equals(User.ROOT));
    }
}
