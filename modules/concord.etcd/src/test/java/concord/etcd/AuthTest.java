package concord.etcd;

import static concord.etcd.Served.json;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.BackupDownload;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Lifetime;
import concord.core.Value;
import concord.core.spi.Arrival;
import concord.core.spi.TraceContext;
import concord.etcd.pb.StoredPassword;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class AuthTest {

    @AutoClose private Served etcd = new Served(Map.of());

    private static final String DENIED = "403 etcdserver: permission denied";
    private static final String INVALID = "401 etcdserver: invalid auth token";

    @BeforeEach
    void enable() {
        etcd.call("auth/user/add", "{'name':'root','options':{'no_password':true}}");
        etcd.call("auth/user/grant", "{'user':'root','role':'root'}");
        etcd.addUser("app", "pä ss", 100);
        etcd.call("auth/role/add", "{'name':'r'}");
        etcd.call(
                "auth/role/grant", "{'name':'r','perm':{'permType':2,'key':<c>,'range_end':<e>}}");
        etcd.call("auth/role/grant", "{'name':'r','perm':{'key':<a>,'range_end':<c>}}");
        etcd.call("auth/user/grant", "{'user':'app','role':'r'}");
        etcd.call("auth/enable", "");
        logIn("app", "pä ss");
    }

    private void logIn(String name, String password) {
        etcd.token =
                etcd.call(
                                "auth/authenticate",
                                "{'name':'%s','password':'%s'}".formatted(name, password))
                        .path("token")
                        .asText();
    }

    private void logInWithAConcordToken() {
        logIn("any", etcd.concord.access().tokens().create("operator", List.of("admin")).secret());
    }

    @Test
    void everyPartOfARequestNeedsPermission() {
        etcd.call("kv/range", "{'key':<a>,'range_end':<e>}");
        etcd.call("kv/deleterange", "{'key':<c>,'range_end':<e>}");
        assertEquals(DENIED, etcd.error("kv/range", "{'key':<a>,'range_end':<e\0>}"));
        assertEquals(DENIED, etcd.error("kv/range", "{'key':<e>}"));
        assertEquals(DENIED, etcd.error("kv/deleterange", "{'key':<b>,'range_end':<e>}"));
        assertEquals(DENIED, etcd.error("kv/put", "{'key':<a>,'ignore_lease':true}"));
        assertEquals(DENIED, etcd.error("kv/txn", "{'compare':[{'key':<a>,'range_end':<\0>}]}"));
        assertEquals(
                DENIED,
                etcd.error(
                        "kv/txn",
                        "{'failure':[{'request_txn':{'failure':[{'request_put':{'key':<a>}}]}}]}"));
        assertEquals(DENIED, etcd.error("lock/lock", "{'name':<a>}"));
        for (String path :
                List.of(
                        "auth/disable",
                        "auth/user/list",
                        "kv/compaction",
                        "maintenance/snapshot",
                        "maintenance/hashkv")) {
            assertEquals(DENIED, etcd.error(path, ""), path);
        }
        assertEquals(DENIED, etcd.error("auth/user/get", "{'name':'root'}"));
        assertEquals(json("['r']"), etcd.call("auth/user/get", "{'name':'app'}").path("roles"));
    }

    @Test
    void anonymousClientsAreRefusedOnEveryPort() {
        etcd.token = "";
        for (int i = 0; i < 30; i++) { // more than the limit of failed logins
            assertEquals(
                    "400 etcdserver: user name is empty", etcd.error("kv/range", "{'key':<a>}"));
        }
        var arrival =
                Arrival.from(Arrival.Entrance.HTTP, new InetSocketAddress(0), TraceContext.NONE);
        assertThrows(
                ConcordException.Unauthorized.class,
                () -> etcd.concord.spi().admit(Optional.empty(), arrival));
    }

    @Test
    void anAlteredOrExpiredTokenIsInvalid() {
        UserToken valid = UserToken.parse(etcd.token).orElseThrow();
        StoredPassword stored =
                new Accounts(new Node(etcd.concord))
                        .read(Consistency.STRONG)
                        .storedUser("app")
                        .getPassword();
        for (UserToken invalid :
                List.of(
                        new UserToken("root", valid.issuedMillis(), valid.proof()),
                        new UserToken("app", valid.issuedMillis() + 1, valid.proof()),
                        UserToken.issue("app", "wrong", stored, valid::issuedMillis),
                        UserToken.issue("app", "pä ss", stored, () -> 1))) {
            etcd.token = invalid.text();
            assertEquals(INVALID, etcd.error("kv/range", "{'key':<a>}"));
        }
    }

    @Test
    @Tag("long")
    void accountsFillOneMebibyteAndDeletingOneMakesRoom() {
        logInWithAConcordToken();
        int framingBytes = 10; // of a role with a long name
        int room = (1 << 20) - storedBytes() - framingBytes;
        etcd.call("auth/role/add", "{'name':'%s'}".formatted("x".repeat(room)));
        assertEquals(
                "400 users and roles would take more than 1 MiB; delete some first",
                etcd.error("auth/role/add", "{'name':'s'}"));
        assertEquals(1 << 20, storedBytes());
        etcd.call("auth/role/delete", "{'role':'r'}");
        etcd.call("auth/role/add", "{'name':'s'}");
    }

    private int storedBytes() {
        return new Accounts(new Node(etcd.concord))
                .read(Consistency.STRONG)
                .stored
                .getSerializedSize();
    }

    @Test
    @Tag("long")
    void aNewPasswordEndsTokensAndTheirWatches() {
        String old = etcd.token;
        Iterator<JsonNode> watch = etcd.stream("watch", "{'create_request':{'key':<a>}}");
        assertFalse(watch.next().has("canceled"));
        logInWithAConcordToken();
        etcd.call("auth/user/changepw", "{'name':'app','password':'öt her'}");
        assertEquals(
                "rpc error: code = Unauthenticated desc = etcdserver: invalid auth token",
                watch.next().path("cancel_reason").asText());
        etcd.token = old;
        assertEquals(INVALID, etcd.error("kv/range", "{'key':<a>}"));
        logIn("app", "öt her");
        etcd.call("kv/range", "{'key':<a>}");
    }

    @Test
    void observersSeeChangesAndRefusedAttempts() {
        assertEquals("user.put etcd:root - ok", etcd.observed.peek());
        etcd.observed.clear();
        assertEquals(DENIED, etcd.error("auth/user/delete", "{'name':'root'}"));
        assertEquals(List.of("user.drop etcd:root etcd:app FORBIDDEN"), List.copyOf(etcd.observed));
    }

    @Test
    void leasesMembersAndTheStatusNeedAUser() {
        etcd.call("lease/grant", "{'ID':1,'TTL':600}");
        assertEquals(600, etcd.stream("lease/keepalive", "{'ID':1}").next().path("TTL").asInt());
        etcd.store.put("of another user", Value.of(1), Lifetime.lease(1));
        assertEquals(DENIED, etcd.error("lease/keepalive", "{'ID':1}"));
        etcd.token = "";
        for (String path :
                List.of(
                        "lease/keepalive",
                        "lease/timetolive",
                        "cluster/member/list",
                        "maintenance/status",
                        "maintenance/alarm")) {
            assertEquals("400 etcdserver: user name is empty", etcd.error(path, "{'ID':1}"), path);
        }
    }

    @Test
    void anOutdatedTokenAlwaysTellsItsClientToLogInAgain() {
        StoredPassword stored =
                new Accounts(new Node(etcd.concord))
                        .read(Consistency.STRONG)
                        .storedUser("app")
                        .getPassword();
        etcd.token = UserToken.issue("app", "pä ss", stored, () -> 1).text();
        for (int i = 0; i < 30; i++) {
            assertEquals(INVALID, etcd.error("kv/range", "{'key':<a>}"));
        }
        assertEquals(
                "400 etcdserver: authentication failed, invalid user ID or password",
                etcd.error("auth/authenticate", "{'name':'app','password':'wrong'}"),
                "none was a failed login");
        etcd.token = UserToken.issue("app", "an earlier password", stored, () -> 1).text();
        for (int i = 0; i < 30; i++) {
            assertEquals(INVALID, etcd.error("kv/range", "{'key':<a>}"));
        }
    }

    @Test
    void oldClientsCanBeAllowedToRenewALeaseWithoutCredentials() {
        etcd.close();
        etcd = new Served(Map.of("etcd.anonymous-calls", "true"));
        enable();
        etcd.call("lease/grant", "{'ID':1,'TTL':600}");
        etcd.token = "expired";
        assertEquals(600, etcd.stream("lease/keepalive", "{'ID':1}").next().path("TTL").asInt());
        assertEquals(INVALID, etcd.error("lease/timetolive", "{'ID':1,'keys':true}"));
        assertEquals(INVALID, etcd.error("lease/revoke", "{'ID':1}"));
    }

    @Test
    void restoringABackupWithoutUsersKeepsAuthenticationOn() {
        try (Concord open = Concord.inMemory();
                BackupDownload backup = open.backups().download()) {
            etcd.concord.backups().restore(backup.stream());
        }
        etcd.call("kv/range", "{'key':<a>}");
        assertEquals(DENIED, etcd.error("kv/range", "{'key':<z>}"));
    }
}
