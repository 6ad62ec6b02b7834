package concord.etcd;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Settings;
import concord.core.auth.Access;
import concord.etcd.pb.StoredPassword;
import concord.etcd.pb.StoredUser;
import concord.web.grpc.wire.Call;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/// Identifies callers by a Concord token, by the token of an etcd user, or by a client certificate.
final class Logins {

    private static final HeaderName TOKEN = HeaderNames.create("token");

    /// The last use of a user's token at this member.
    ///
    /// @param password the password that its proof was checked against
    private record Use(StoredPassword password, long millis) {}

    private final Concord concord;
    private final Accounts accounts;
    private final long ttlMillis;
    private final Map<UserToken, Use> used = new ConcurrentHashMap<>();

    Logins(Node node, Accounts accounts, Duration tokenTtl) {
        this.concord = node.concord();
        this.accounts = accounts;
        this.ttlMillis = tokenTtl.toMillis();
    }

    boolean isRequired(Accounts.Table table) {
        return table.stored.getEnabled() || concord.settings().get(Settings.AUTH_ENABLED);
    }

    /// Admits a call for which etcd's own authentication asks no credentials. Clients rely on that:
    /// not all of them renew an expired token to keep a lease alive.
    Access admitOpenly(Call call) {
        boolean isOpen =
                accounts.read(Consistency.EVENTUAL).stored.getEnabled()
                        && !concord.settings().get(Settings.AUTH_ENABLED);
        if (isOpen && call.arrival().remote().orElseThrow() instanceof InetSocketAddress remote) {
            User anyone = User.anyoneAt(remote.getHostString());
            return concord.admitAs(() -> anyone, call.arrival());
        }
        return admit(call);
    }

    Access admit(Call call) {
        if (!isRequired(accounts.read(Consistency.EVENTUAL))) {
            return concord.admit(Optional.empty(), call.arrival());
        }
        Optional<String> secret =
                call.metadata(TOKEN)
                        .or(call::token)
                        .or(() -> call.metadata(HeaderNames.AUTHORIZATION))
                        .filter(it -> !it.isEmpty());
        if (secret.isPresent()) {
            return UserToken.parse(secret.get())
                    .map(it -> admit(it, call))
                    .orElseGet(() -> concord.admit(secret, call.arrival()));
        }
        Optional<String> name = call.clientSubject().flatMap(Logins::commonName);
        try {
            return concord.admitAs(
                    () ->
                            name.flatMap(accounts.read(Consistency.EVENTUAL)::user)
                                    .orElseThrow(Logins::invalid),
                    call.arrival());
        } catch (ConcordException.Unauthorized e) {
            throw (name.isPresent() ? EtcdError.DENIED : EtcdError.USER_EMPTY).exception();
        }
    }

    /// Expiry is checked once, so a stream outlives its token, but not a change of the password.
    private Access admit(UserToken token, Call call) {
        long now = now();
        Use last = used.get(token);
        boolean isFresh = now - (last == null ? token.issuedMillis() : last.millis()) <= ttlMillis;
        return concord.admitAs(
                () -> {
                    Accounts.Table table = accounts.read(Consistency.EVENTUAL);
                    return table.user(token.user())
                            .filter(_ -> isFresh && use(token, table.storedUser(token.user())))
                            .orElseThrow(Logins::invalid);
                },
                call.arrival());
    }

    /// Checks a token's proof, unless that was done before, and extends its life.
    private boolean use(UserToken token, StoredUser user) {
        long now = now();
        Use last = used.get(token);
        if (last == null || !last.password().equals(user.getPassword())) {
            if (!token.proves(user)) {
                return false;
            }
            used.values().removeIf(it -> now - it.millis() > ttlMillis);
        }
        used.put(token, new Use(user.getPassword(), now));
        return true;
    }

    /// Returns a token for a password. A Concord token serves as the password of any other name.
    String authenticate(String name, String password, Call call) {
        Accounts.Table table = accounts.read(Consistency.STRONG);
        EtcdError.AUTH_NOT_ENABLED.throwIf(!isRequired(table));
        StoredUser user = table.storedUser(name);
        try {
            if (!user.hasPassword()) {
                var _ = concord.admit(Optional.of(password), call.arrival());
                return password;
            }
            UserToken token = UserToken.issue(name, password, user.getPassword(), this::now);
            var _ = admit(token, call);
            return token.text();
        } catch (ConcordException.Unauthorized e) {
            throw EtcdError.AUTH_FAILED.exception();
        }
    }

    private long now() {
        return concord.store().now().toEpochMilli();
    }

    private static Optional<String> commonName(String subject) {
        try {
            return new LdapName(subject)
                    .getRdns().reversed().stream()
                            .filter(it -> it.getType().equalsIgnoreCase("CN"))
                            .map(it -> it.getValue().toString())
                            .findFirst();
        } catch (InvalidNameException e) {
            return Optional.empty();
        }
    }

    private static ConcordException invalid() {
        return new ConcordException.Unauthorized("the etcd user's credentials are not valid");
    }
}
