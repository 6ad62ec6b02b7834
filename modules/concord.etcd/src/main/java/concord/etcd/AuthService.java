package concord.etcd;

import static concord.core.spi.OperationKind.AUTH_DISABLE;
import static concord.core.spi.OperationKind.AUTH_ENABLE;
import static concord.core.spi.OperationKind.ROLE_DROP;
import static concord.core.spi.OperationKind.ROLE_PUT;
import static concord.core.spi.OperationKind.USER_DROP;
import static concord.core.spi.OperationKind.USER_PUT;

import com.google.protobuf.Message;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.auth.Token;
import concord.core.request.Attribute;
import concord.core.request.ProtocolRequest;
import concord.core.spi.OperationKind;
import concord.core.spi.Subject;
import concord.etcd.pb.AuthStatusResponse;
import concord.etcd.pb.AuthenticateResponse;
import concord.etcd.pb.Empty;
import concord.etcd.pb.GrantPermissionRequest;
import concord.etcd.pb.GrantRoleRequest;
import concord.etcd.pb.NameRequest;
import concord.etcd.pb.PasswordRequest;
import concord.etcd.pb.PermissionsResponse;
import concord.etcd.pb.RevokeRoleRequest;
import concord.etcd.pb.RoleRequest;
import concord.etcd.pb.RolesResponse;
import concord.etcd.pb.StoredAccounts;
import concord.etcd.pb.UserAddRequest;
import concord.etcd.pb.UsersResponse;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Logins, users and roles.
record AuthService(Node node, Accounts accounts, Logins logins) {

    /// Each change writes all accounts.
    private static final int ACCOUNTS_MAX_BYTES = 1 << 20;

    void addTo(RpcTable table) {
        table.service("etcdserverpb.Auth", "auth/")
                .unary(
                        "Authenticate",
                        "authenticate",
                        PasswordRequest.getDefaultInstance(),
                        this::authenticate)
                .unary(
                        "AuthStatus",
                        "status",
                        Empty.getDefaultInstance(),
                        (client, ignored) -> status())
                .unary(
                        "AuthEnable",
                        "enable",
                        Empty.getDefaultInstance(),
                        (client, ignored) ->
                                change(client, AUTH_ENABLE, "auth", AccountEditor::enable))
                .unary(
                        "AuthDisable",
                        "disable",
                        Empty.getDefaultInstance(),
                        (client, ignored) ->
                                change(client, AUTH_DISABLE, "auth", AccountEditor::disable));
        addUserMethods(table.service("etcdserverpb.Auth", "auth/user/"));
        addRoleMethods(table.service("etcdserverpb.Auth", "auth/role/"));
    }

    private void addUserMethods(RpcTable.Service users) {
        users.unary("UserGet", "get", NameRequest.getDefaultInstance(), this::user)
                .unary(
                        "UserList",
                        "list",
                        Empty.getDefaultInstance(),
                        (client, ignored) -> users(client))
                .unary(
                        "UserAdd",
                        "add",
                        UserAddRequest.getDefaultInstance(),
                        (client, it) ->
                                change(client, USER_PUT, it.getName(), edit -> edit.addUser(it)))
                .unary(
                        "UserDelete",
                        "delete",
                        NameRequest.getDefaultInstance(),
                        (client, it) ->
                                change(
                                        client,
                                        USER_DROP,
                                        it.getName(),
                                        edit -> edit.deleteUser(it.getName())))
                .unary(
                        "UserChangePassword",
                        "changepw",
                        PasswordRequest.getDefaultInstance(),
                        (client, it) ->
                                change(
                                        client,
                                        USER_PUT,
                                        it.getName(),
                                        edit ->
                                                edit.setPassword(
                                                        it.getName(),
                                                        it.getPassword(),
                                                        it.getHashedPassword())))
                .unary(
                        "UserGrantRole",
                        "grant",
                        GrantRoleRequest.getDefaultInstance(),
                        (client, it) ->
                                change(
                                        client,
                                        USER_PUT,
                                        it.getUser(),
                                        edit -> edit.grantRole(it.getUser(), it.getRole())))
                .unary(
                        "UserRevokeRole",
                        "revoke",
                        RevokeRoleRequest.getDefaultInstance(),
                        (client, it) ->
                                change(
                                        client,
                                        USER_PUT,
                                        it.getName(),
                                        edit -> edit.revokeRole(it.getName(), it.getRole())));
    }

    private void addRoleMethods(RpcTable.Service roles) {
        roles.unary("RoleGet", "get", RoleRequest.getDefaultInstance(), this::role)
                .unary(
                        "RoleList",
                        "list",
                        Empty.getDefaultInstance(),
                        (client, ignored) -> roles(asAdmin(client).getRolesMap().keySet()))
                .unary(
                        "RoleAdd",
                        "add",
                        NameRequest.getDefaultInstance(),
                        (client, it) ->
                                change(
                                        client,
                                        ROLE_PUT,
                                        it.getName(),
                                        edit -> edit.addRole(it.getName())))
                .unary(
                        "RoleDelete",
                        "delete",
                        RoleRequest.getDefaultInstance(),
                        (client, it) ->
                                change(
                                        client,
                                        ROLE_DROP,
                                        it.getRole(),
                                        edit -> edit.deleteRole(it.getRole())))
                .unary(
                        "RoleGrantPermission",
                        "grant",
                        GrantPermissionRequest.getDefaultInstance(),
                        (client, it) ->
                                change(client, ROLE_PUT, it.getName(), edit -> edit.grant(it)))
                .unary(
                        "RoleRevokePermission",
                        "revoke",
                        RoleRequest.getDefaultInstance(),
                        (client, it) ->
                                change(client, ROLE_PUT, it.getRole(), edit -> edit.revoke(it)));
    }

    private Message authenticate(Client client, PasswordRequest request) {
        String token = logins.authenticate(request.getName(), request.getPassword(), client.call());
        return AuthenticateResponse.newBuilder().setHeader(node.header()).setToken(token).build();
    }

    private Message status() {
        Accounts.Table table = accounts.read(Consistency.STRONG);
        return AuthStatusResponse.newBuilder()
                .setHeader(node.header())
                .setEnabled(logins.isRequired(table))
                .setAuthRevision(table.attribute.version() + 1)
                .build();
    }

    /// Edits the accounts by compare-and-set.
    private Message change(
            Client client, OperationKind kind, String name, Consumer<AccountEditor> edit) {
        Subject subject = Subject.named(User.id(name));
        Consumer<Attribute> write =
                next ->
                        client.ask(
                                new ProtocolRequest.SetAttribute(
                                        Accounts.ATTRIBUTE, next, kind, subject));
        while (true) {
            try {
                write.accept(
                        edited(
                                client.ask(new ProtocolRequest.GetAttribute(Accounts.ATTRIBUTE)),
                                edit));
                return node.acknowledged();
            } catch (ConcordException.Forbidden e) {
                write.accept(Attribute.UNSET); // is refused too, and so reaches the audit trail
                throw e;
            } catch (ConcordException.ConditionFailed e) {
                client.check(); // another change came first
            }
        }
    }

    private Attribute edited(Attribute current, Consumer<AccountEditor> edit) {
        StoredAccounts.Builder next = accounts.of(current).stored.toBuilder();
        edit.accept(new AccountEditor(next));
        byte[] bytes = next.build().toByteArray();
        if (bytes.length > ACCOUNTS_MAX_BYTES) {
            throw new ConcordException.InvalidRequest(
                    "users and roles would take more than 1 MiB; delete some first");
        }
        return current.next(bytes, next.getEnabled());
    }

    private StoredAccounts asAdmin(Client client) {
        return accounts.of(client.ask(new ProtocolRequest.GetAttribute(Accounts.ATTRIBUTE))).stored;
    }

    /// The caller's name, if it is one of etcd's users. It may read itself and its roles.
    private static Optional<String> self(Client client) {
        return client.access()
                .token()
                .filter(it -> it.id().equals(User.id(it.name())))
                .map(Token::name);
    }

    private Message user(Client client, NameRequest request) {
        String name = request.getName();
        Accounts.Table table = accounts.read(Consistency.STRONG);
        StoredAccounts stored =
                self(client).equals(Optional.of(name)) ? table.stored : asAdmin(client);
        EtcdError.USER_NOT_FOUND.throwIf(!stored.containsUsers(name));
        return roles(stored.getUsersOrThrow(name).getRolesList());
    }

    private Message role(Client client, RoleRequest request) {
        String role = request.getRole();
        Accounts.Table table = accounts.read(Consistency.STRONG);
        Optional<String> self = self(client);
        boolean isOwn =
                self.isPresent() && table.storedUser(self.get()).getRolesList().contains(role);
        StoredAccounts stored = isOwn ? table.stored : asAdmin(client);
        EtcdError.ROLE_NOT_FOUND.throwIf(!stored.containsRoles(role));
        return PermissionsResponse.newBuilder()
                .setHeader(node.header())
                .addAllPerm(stored.getRolesOrThrow(role).getPermissionsList())
                .build();
    }

    private Message users(Client client) {
        Set<String> names = new TreeSet<>(asAdmin(client).getUsersMap().keySet());
        return UsersResponse.newBuilder().setHeader(node.header()).addAllUsers(names).build();
    }

    private Message roles(Collection<String> names) {
        return RolesResponse.newBuilder()
                .setHeader(node.header())
                .addAllRoles(new TreeSet<>(names))
                .build();
    }
}
