package concord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.Served;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.Value;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.IssuedToken;
import concord.core.auth.Permission;
import concord.core.spi.OperationCall;
import concord.core.spi.OperationKind;
import concord.core.spi.Surroundings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Tokens and roles through the client.
class RemoteAccessTest {

    private static final Settings WITH_TOKENS =
            Settings.builder().set(Settings.AUTH_ENABLED, true).build();

    /// Runs an action between a lease's grant and its response.
    private static final class AfterGrant extends OperationHook {
        final CompletableFuture<Runnable> action = new CompletableFuture<>();

        @Override
        public boolean hears(OperationKind kind) {
            return kind == OperationKind.LEASE_GRANT;
        }

        @Override
        public Observation begin(OperationCall call) {
            return _ -> action.join().run();
        }
    }

    @Test
    void aGrantIsNotReportedAsRefusedIfItsTokenIsRevokedRightAfterIt() {
        var observer = new AfterGrant();
        try (Concord member = Concord.inMemory(WITH_TOKENS, List.of(observer), Surroundings.REAL);
                Served served = Served.over(member)) {
            String secret = member.access().tokens().create("app", List.of("editor")).secret();
            observer.action.complete(() -> member.access().tokens().revoke(secret));
            try (Client app = Clients.patient(served.address()).token(secret).connect()) {
                assertEquals(77, app.store().leases().grant(77, Duration.ofMinutes(1)).id());
                assertThrows(ConcordException.Unauthorized.class, () -> app.store().get("a"));
            }
        }
    }

    @Test
    void aConditionalPutOfARoleOverwritesNothingUnseen() {
        try (Concord member = Concord.inMemory();
                Served served = Served.over(member);
                Client admin = Clients.patient(served.address()).connect()) {
            var first = new AccessRole("r", List.of(Grant.onPrefix("a/", Permission.READ)));
            var second = new AccessRole("r", List.of(Grant.onAll(Permission.READ)));
            var roles = admin.roles();
            assertThrows(
                    ConcordException.ConditionFailed.class,
                    () -> roles.put(second, first.grants()));
            roles.put(first, List.of());
            assertThrows(
                    ConcordException.ConditionFailed.class, () -> roles.put(second, List.of()));
            assertThrows(
                    ConcordException.ConditionFailed.class,
                    () -> roles.put(second, second.grants()));
            assertEquals(Optional.of(first), roles.get("r"));
            roles.put(second, first.grants());
            assertEquals(Optional.of(second), roles.get("r"));
        }
    }

    @Test
    void anAdminMakesARoleAndATokenWhichCountUntilItIsRevoked() {
        try (Concord member = Concord.inMemory(WITH_TOKENS);
                Served served = Served.over(member)) {
            String root = member.access().tokens().create("root", List.of("admin")).secret();
            try (Client admin = Clients.patient(served.address()).token(root).connect()) {
                AccessRole role =
                        new AccessRole(
                                "of-a",
                                List.of(
                                        Grant.onPrefix("a/", Permission.READ, Permission.WRITE),
                                        Grant.onAll(Permission.DELETE)));
                admin.roles().put(role);
                assertEquals(Optional.of(role), admin.roles().get("of-a"));
                assertEquals(Optional.empty(), admin.roles().get("of-b"));
                assertEquals(member.access().roles().list(), admin.roles().list());

                IssuedToken issued =
                        admin.tokens().create("app", List.of("of-a"), Duration.ofHours(1));
                assertEquals(Optional.of(issued.token()), admin.tokens().get(issued.token().id()));
                assertEquals(member.access().tokens().list(), admin.tokens().list());
                try (Client app =
                        Clients.patient(served.address()).token(issued.secret()).connect()) {
                    app.store().put("a/1", Value.of(1));
                    assertThrows(
                            ConcordException.Forbidden.class,
                            () -> app.store().put("b/1", Value.of(1)));
                    assertThrows(ConcordException.Forbidden.class, () -> app.tokens().list());

                    assertEquals(Optional.of(issued.token()), admin.tokens().get(issued.secret()));
                    assertTrue(admin.tokens().revoke(issued.secret()));
                    assertFalse(admin.tokens().revoke(issued.token().id()));
                    assertThrows(ConcordException.Unauthorized.class, () -> app.store().get("a/1"));
                }
                assertTrue(admin.roles().drop("of-a"));
                assertFalse(admin.roles().drop("of-a"));
            }
        }
    }
}
