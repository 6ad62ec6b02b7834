package concord.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.shell.ExitCode;
import concord.core.Concord;
import concord.core.Settings;
import concord.core.Value;
import concord.core.auth.Token;
import concord.core.recipe.Lock;
import concord.testkit.Await;
import concord.testkit.ManualClock;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `cluster`, `token`, `role`, `index` and `lease`.
class GroupCommandsTest {

    private static final Settings WITH_TOKENS =
            Settings.builder().set(Settings.AUTH_ENABLED, true).build();

    @TempDir Path directory;

    private Commands commands() {
        return new Commands(directory, Settings.builder().build());
    }

    @Test
    void clusterStatusAsksEachEndpointAndFailsWhenOneDoesNotServe() {
        try (Commands concord = commands()) {
            concord.member().store().put("k", Value.of(1));

            assertEquals(
                    """
                    ENDPOINT               NODE  ROLE    LEADER  TERM  COMMITTED  APPLIED  REVISION  KEYS  BYTES  SERVES
                    ADDRESS  n1    leader  n1      TERM     1         1     2      yes\
                    """
                            .replaceAll(" +", " "),
                    concord.run("cluster", "status")
                            .ok()
                            .replace(concord.address(), "ADDRESS")
                            .replaceAll(" +", " ")
                            .replaceAll("n1 \\d+ \\d+ \\d+ 1", "n1 TERM 1"));
            String json = concord.run("cluster", "status", "-o", "json").ok();
            assertTrue(json.startsWith("{\"servers\":[{\"endpoint\":\"http://127"), json);
            var half =
                    concord.run(
                            "cluster", "status", "--endpoint", concord.address() + ",127.0.0.1:1");

            assertTrue(half.failed().contains("http://127.0.0.1:1 refuses"), half.err());
            assertTrue(half.out().contains(concord.address()), half.out());
        }
    }

    @Test
    void clusterMembersListsAndChangesAreRefusedWhereTheyMakeNoSense() {
        try (Commands concord = commands()) {
            assertEquals(
                    "ID  ROLE    ADDRESS  BEHIND\nn1  leader  -        0",
                    concord.run("cluster", "members").ok());
            assertTrue(
                    concord.run("cluster", "members", "-o", "json")
                            .ok()
                            .contains(
                                    "\"members\":[{\"id\":\"n1\",\"address\":null,\"role\":\"leader\""));
            assertTrue(concord.run("cluster", "add", "n2").refused().contains("n4@10.0.0.4"));
            concord.run("cluster", "remove", "n1").refused();
            concord.run("cluster", "transfer", "n9").failed();
            assertEquals(
                    "concord: missing command, such as 'concord cluster status'; see 'concord"
                            + " cluster --help'",
                    concord.run("cluster").refused());
        }
    }

    @Test
    @Tag("long")
    void programsReadWhatHttpHasInData() throws Exception {
        try (Commands concord = commands();
                HttpClient http = HttpClient.newHttpClient()) {
            String lease = concord.run("lease", "grant", "10m").ok();
            concord.run("put", "k", "1", "--lease", lease).ok();
            concord.run("index", "create", "by-n", "/n").ok();
            for (var each :
                    Map.of(
                                    "cluster members",
                                    "cluster/members",
                                    "role list",
                                    "roles",
                                    "role show editor",
                                    "roles/editor",
                                    "token list",
                                    "tokens",
                                    "index list",
                                    "indexes",
                                    "lease list",
                                    "leases",
                                    "lease show " + lease,
                                    "leases/" + lease)
                            .entrySet()) {
                var request = URI.create(concord.address() + "/api/v1/" + each.getValue());
                String said =
                        http.send(
                                        HttpRequest.newBuilder(request).build(),
                                        HttpResponse.BodyHandlers.ofString())
                                .body();
                String printed = concord.run((each.getKey() + " -o json").split(" ")).ok();
                assertEquals(
                        withoutTime(said),
                        withoutTime("{\"status\":\"ok\",\"data\":" + printed + "}"));
            }
        }
    }

    /// Masks the remaining TTL, which may have dropped by a second.
    private static String withoutTime(String json) {
        return json.replaceAll("\"ttl\":\\d+", "\"ttl\":…");
    }

    @Test
    void leasesReportTheirRemainingTimeAsJson() {
        var stopped = new ManualClock(Instant.now());
        try (Commands concord =
                new Commands(
                        directory, Concord.inMemory(Settings.defaults(), stopped.surroundings()))) {
            String granted = concord.run("lease", "grant", "10m", "-o", "json").ok();
            assertTrue(granted.matches("\\{\"id\":\\d+,\"granted_ttl\":600,\"ttl\":600}"), granted);
            String id = granted.replaceAll(".*\"id\":(\\d+).*", "$1");
            String kept = concord.run("lease", "keep-alive", id, "-o", "json").ok();
            assertTrue(kept.startsWith("{\"id\":" + id + ",\"granted_ttl\":600,\"ttl\":"), kept);
            assertEquals(
                    "{\"revoked\":" + id + "}",
                    concord.run("lease", "revoke", id, "-o", "json").ok());
            assertEquals(
                    "{\"leader\":\"n1\"}",
                    concord.run("cluster", "transfer", "n1", "-o", "json").ok());
        }
    }

    @Test
    void tokensAndRolesAdmitTheirHolders() throws IOException {
        try (Commands concord = new Commands(directory, WITH_TOKENS)) {
            String denied = concord.run("get", "k").failed();
            assertTrue(denied.contains("CONCORD_TOKEN"), denied);
            String root =
                    concord.member().access().tokens().create("root", List.of("admin")).secret();
            Files.writeString(directory.resolve("root-token"), root + "\n");
            concord.with("CONCORD_TOKEN_FILE", "root-token");

            assertEquals(
                    "saved role apps",
                    concord.run(
                                    "role",
                                    "put",
                                    "apps",
                                    "--grant",
                                    "read,write:app/",
                                    "--grant",
                                    "read:shared/")
                            .ok());
            assertEquals(
                    "ROLE  GRANTS\napps  read,write:app/ read:shared/",
                    concord.run("role", "show", "apps").ok());
            String roles = concord.run("role", "list").ok();
            assertTrue(roles.contains("viewer  read:\n"), roles);

            var made = concord.run("token", "create", "app", "--role", "apps", "--ttl", "1h");
            assertEquals(ExitCode.OK, made.code(), made.err());
            String secret = made.out().strip();
            assertTrue(secret.startsWith("ccd_"), secret);
            Token token = concord.member().access().tokens().list().getLast();
            assertTrue(made.err().contains(token.id()), made.err());

            concord.run("put", "app/1", "1", "--token", secret).ok();
            String forbidden = concord.run("put", "b", "1", "--token", secret).failed();
            assertTrue(forbidden.contains("concord role put"), forbidden);

            String list = concord.run("token", "list").ok();
            assertTrue(list.contains(token.id() + "  app   apps   "), list);
            assertTrue(concord.run("role", "delete", "apps").failed().contains("apps"));
            assertEquals("revoked " + token.id(), concord.run("token", "revoke", token.id()).ok());
            concord.run("get", "app/1", "--token", secret).failed();
            concord.run("token", "revoke", token.id()).failed();
            assertFalse(concord.run("token", "revoke", secret).failed().contains(secret));
            String second = concord.run("token", "create", "two", "--role", "apps").out().strip();
            String revoked = concord.run("token", "revoke", second).ok();
            assertTrue(revoked.matches("revoked [0-9a-f]{16}"), revoked);
            concord.run("get", "app/1", "--token", second).failed();
            assertEquals("deleted role apps", concord.run("role", "delete", "apps").ok());
            concord.run("role", "delete", "apps").failed();
            concord.run("role", "show", "apps").failed();
        }
    }

    @Test
    void tokensAndRolesThatCannotBeAreRefused() {
        try (Commands concord = commands()) {
            assertTrue(concord.run("token", "create", "a").refused().contains("--role"));
            assertTrue(concord.run("role", "put", "a").refused().contains("--grant"));
            assertTrue(
                    concord.run("role", "put", "a", "--grant", "fly:a/")
                            .refused()
                            .contains("unknown permission 'fly'"));
            assertTrue(
                    concord.run("role", "put", "a", "--grant", "read").refused().contains("read:"));
            concord.run("role", "put", "admin", "--grant", "read:").refused();
            assertTrue(
                    concord.run("get", "k", "--token", "a", "--token-file", "b")
                            .refused()
                            .contains("not both"));
        }
    }

    @Test
    void indexesAreMadeLookedUpAndDropped() {
        try (Commands concord = commands()) {
            concord.run("put", "a", "{\"n\":1,\"role\":\"x\"}").ok();
            concord.run("put", "b", "{\"n\":2,\"role\":\"5\"}").ok();

            assertEquals("created index by-n", concord.run("index", "create", "by-n", "/n").ok());
            concord.run("index", "create", "by-role", "/role", "--unique").ok();
            assertEquals(
                    "NAME     POINTER  UNIQUE  RAW VALUES\nby-n     /n       no      skipped\n"
                            + "by-role  /role    yes     skipped",
                    concord.run("index", "list").ok());
            assertTrue(concord.run("index", "lookup", "by-role", "x").ok().contains("\na "));
            assertTrue(concord.run("index", "lookup", "by-role", "\"5\"").ok().contains("\nb "));
            assertEquals("", concord.run("index", "lookup", "by-role", "none").ok());
            assertEquals(
                    2,
                    concord.run("index", "lookup", "by-n", "--from", "1", "--to", "5", "-o", "json")
                            .ok()
                            .lines()
                            .count());
            assertTrue(concord.run("index", "lookup", "by-n").refused().contains("--from"));
            assertTrue(concord.run("index", "lookup", "none", "1").failed().contains("none"));
            assertTrue(concord.run("put", "c", "{\"role\":\"x\"}").failed().contains("by-role"));
            concord.run("index", "create", "bad", "role").refused();
            assertEquals("dropped index by-n", concord.run("index", "drop", "by-n").ok());
            concord.run("index", "drop", "by-n").failed();
        }
    }

    @Test
    void leasesAreGrantedShownKeptAndRevoked() {
        try (Commands concord = commands()) {
            String id = concord.run("lease", "grant", "10m").ok();
            concord.run("put", "k", "1", "--lease", id).ok();

            assertTrue(concord.run("lease", "list").ok().contains("\n" + id + "   600.0s  "));
            assertTrue(concord.run("lease", "show", id).ok().endsWith("\nKEY\nk"));
            assertTrue(
                    concord.run("lease", "show", id, "-o", "json")
                            .ok()
                            .endsWith("\"keys\":[{\"key\":\"k\"}]}"));
            assertTrue(concord.run("lease", "keep-alive", id).ok().startsWith("expires at "));
            assertEquals("revoked " + id, concord.run("lease", "revoke", id).ok());
            concord.run("get", "k").failed();
            concord.run("lease", "show", id).failed();
            concord.run("lease", "revoke", id).failed();
            concord.run("lease", "keep-alive", id).failed();
            assertTrue(concord.run("lease", "show", "x").refused().contains("whole number"));
            assertTrue(concord.run("lease", "grant", "x").refused().contains("must be a duration"));
        }
    }

    @Test
    void lockRunsAProgramWhileNoOtherMachineDoes() throws IOException {
        try (Commands concord = commands()) {
            var ran =
                    concord.run(
                            "lock", "job", "sh", "-c", "echo $CONCORD_LOCK_TOKEN >token; exit 7");
            assertEquals(7, ran.code(), ran.err());
            long token = Long.parseLong(Files.readString(directory.resolve("token")).strip());

            Lock job = new Lock(concord.member().store(), "job", Duration.ofSeconds(10));
            assertEquals(Optional.empty(), job.holder());
            try (Lock.Held held = job.as("ann").acquire(Duration.ZERO).orElseThrow()) {
                assertEquals(Optional.of("ann"), job.holder());
                assertTrue(held.token() > token);
                var busy = concord.run("lock", "--wait", "0", "job", "touch", "started");
                assertEquals(75, busy.code(), busy.err());
                assertEquals(
                        "concord: cannot acquire the lock 'job': it is held for 'ann'",
                        busy.err().strip());
                assertFalse(Files.exists(directory.resolve("started")));
            }
            concord.run("lock", "--wait", "0", "job", "touch", "started").ok();
            assertTrue(Files.exists(directory.resolve("started")));
            concord.run("lock", "job", "--", "rm", "started").ok();
            assertFalse(Files.exists(directory.resolve("started")));
            String late = concord.run("lock", "job", "--wait", "0", "true").refused();
            assertTrue(late.contains("put options before the name"), late);
            concord.run("lock", "job", "--").refused();
            String latin = concord.run("lock", "job", "touch", "caf\uFFFD").refused();
            assertTrue(latin.contains("argument 4 is not valid UTF-8"), latin);
            assertTrue(concord.run("lock", "job", "no-such-program").failed().contains("no-such"));
        }
    }

    @Test
    @Tag("long")
    void aLostLockEndsTheProgramAndWhatItStarted() {
        try (Commands concord = commands()) {
            String script =
                    "(trap 'touch ended; exit' TERM; touch started; sleep 30 & wait) & wait";
            var running =
                    CompletableFuture.supplyAsync(
                            () -> concord.run("lock", "--ttl", "3s", "job", "sh", "-c", script));
            Await.until("the program", () -> Files.exists(directory.resolve("started")));
            var leases = concord.member().store().leases();
            leases.revoke(leases.list().getFirst().id());

            var ran = running.join();
            assertEquals(75, ran.code(), ran.err());
            assertTrue(ran.err().contains("the lock 'job' was lost"), ran.err());
            assertTrue(Files.exists(directory.resolve("ended")));
        }
    }
}
