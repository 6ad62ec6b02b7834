package concord.cli.keys;

import static concord.core.auth.Permission.DELETE;
import static concord.core.auth.Permission.READ;
import static concord.core.auth.Permission.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Commands;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.auth.Access;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.recipe.Claim;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A token sees and breaks exactly the locks that its grants cover, and is told of the rest.
@Timeout(60)
class LocksOfATokenTest {

    private static final List<String> KEYS =
            List.of(
                    "elections/orders/1",
                    "locks/night/1",
                    "locks/nightly/1",
                    "locks/nightly/eu/1",
                    "locks/stock/1",
                    "rwlocks/table/1w",
                    "semaphores/pool/1",
                    "shedlock/report");

    private final Commands concord;
    private final Store store;

    LocksOfATokenTest(@TempDir Path directory) {
        concord =
                new Commands(
                        directory, Settings.builder().set(Settings.AUTH_ENABLED, true).build());
        store = concord.member().store();
        KEYS.forEach(key -> store.put(key, "holder"));
    }

    @AfterEach
    void close() {
        concord.close();
    }

    /// Creates a token with a role for each grant, and returns its secret.
    private String signIn(List<Grant> grants) {
        Access access = concord.member().access();
        List<String> roles = grants.stream().map(it -> "r" + grants.indexOf(it)).toList();
        for (int i = 0; i < grants.size(); i++) {
            access.roles().put(new AccessRole(roles.get(i), List.of(grants.get(i))));
        }
        String secret = access.tokens().create("app", roles).secret();
        concord.with("CONCORD_TOKEN", secret);
        return secret;
    }

    private static String nameOf(String key) {
        return key.replaceAll("^[a-z]+/|/1w?$", "");
    }

    private static List<String> names(Commands.Ended list) {
        return Value.json(list.out()).json().get("locks").findValuesAsText("name");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "locks/nightly/",
                "elections/orders/ locks/stock/ shedlock/",
                "locks/nightly/eu/ locks/night locks/nightly/",
                "shedlock/report rwlocks/table/ semaphores/pool/ config/ elections/or"
            })
    void itListsAndRevokesWhatItsGrantsCover(String granted) {
        List<String> prefixes = List.of(granted.split(" ", -1));
        signIn(prefixes.stream().map(it -> Grant.onPrefix(it, READ, WRITE, DELETE)).toList());
        List<String> covered =
                KEYS.stream().filter(key -> prefixes.stream().anyMatch(key::startsWith)).toList();

        Commands.Ended all = concord.run("locks", "list", "-o", "json");

        assertTrue(all.warned().contains("may not read all keys under elections/"), all.err());
        assertTrue(all.out().contains("\"unreadable\":[\"elections/\""), all.out());
        assertEquals(covered.stream().map(LocksOfATokenTest::nameOf).toList(), names(all));
        for (String key : KEYS) {
            String name = nameOf(key);
            if (covered.contains(key)) {
                assertTrue(names(concord.run("locks", "list", name, "-o", "json")).contains(name));
                concord.run("locks", "revoke", name).ok();
            } else {
                String refusal = concord.run("locks", "revoke", name).failed();
                assertTrue(refusal.matches("(?s).*(may not read|no read permission).*"), refusal);
                assertFalse(refusal.contains("no such holder"), refusal);
            }
            assertEquals(covered.contains(key), store.get(key).isEmpty(), key);
        }
    }

    @Test
    void aStoreThatTellsNoGrantsStillShowsTheLockOfExactlyThatName() {
        Store own =
                concord.member().as(signIn(List.of(Grant.onPrefix("locks/stock/", READ)))).store();
        Store wrapped =
                (Store)
                        Proxy.newProxyInstance(
                                Store.class.getClassLoader(),
                                new Class<?>[] {Store.class},
                                (_, method, arguments) -> {
                                    try {
                                        return method.invoke(own, arguments);
                                    } catch (InvocationTargetException e) {
                                        throw e.getTargetException();
                                    }
                                });

        assertEquals(
                List.of("stock"), Claim.list(wrapped, "stock").stream().map(Claim::name).toList());
    }

    @Test
    void aTokenThatReadsNoLockIsRefused() {
        signIn(List.of(Grant.onPrefix("config/", READ), Grant.onPrefix("locks/stock/", WRITE)));

        assertTrue(concord.run("locks", "list").failed().contains("no read permission"));
    }

    @Test
    void aTokenThatOnlyReadsIsToldWhatItLacks() {
        signIn(List.of(Grant.onPrefix("locks/stock/", READ)));

        assertTrue(
                concord.run("locks", "revoke", "stock").failed().contains("no delete permission"));
    }
}
