package concord.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import concord.core.request.Attribute;
import concord.core.value.Sha256;
import concord.etcd.pb.StoredAccounts;
import concord.etcd.pb.StoredPassword;
import concord.etcd.pb.StoredUser;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@Tag("long")
class LoginBurstTest {

    private static final int LOGINS = 200;

    @AutoClose private final Served etcd = new Served(Map.of());

    /// A tenth of the usual iterations is slow enough for the logins to pile up.
    private static StoredPassword quick(String password) {
        var stored = Passwords.hash(password).toBuilder().setIterations(10_000);
        return stored.setVerifier(
                        ByteString.copyFrom(Sha256.of(Passwords.key(password, stored.build()))))
                .build();
    }

    @Test
    void everyLoginGetsItsTurn() {
        var accounts =
                StoredAccounts.newBuilder()
                        .setEnabled(true)
                        .putUsers(
                                "app",
                                StoredUser.newBuilder().setPassword(quick("secret")).build());
        new Node(etcd.concord)
                .replace(Accounts.ATTRIBUTE, Attribute.UNSET, accounts.build().toByteArray());
        long tokens =
                IntStream.range(0, LOGINS)
                        .boxed()
                        .gather(
                                Gatherers.mapConcurrent(
                                        LOGINS,
                                        _ ->
                                                etcd.call(
                                                        "auth/authenticate",
                                                        "{'name':'app','password':'secret'}")))
                        .filter(it -> it.has("token"))
                        .count();
        assertEquals(LOGINS, tokens);
    }
}
