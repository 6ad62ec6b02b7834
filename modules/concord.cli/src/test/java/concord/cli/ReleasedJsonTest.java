package concord.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Concord;
import concord.core.Key;
import concord.core.Settings;
import concord.core.Value;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.testkit.ManualClock;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Pins the JSON that the command line and HTTP have released for the same results, field by field,
/// including where the two differ. In an expected text, `'` stands for `"` and `…` for any value.
class ReleasedJsonTest {

    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");

    private final ManualClock clock = new ManualClock(START);

    @TempDir Path directory;

    private Concord member;
    private Commands commands;

    @BeforeEach
    void open() {
        Settings settings =
                Settings.parse(Map.of("node.id", "n1", "backup.dir", directory.toString()));
        member = Concord.inMemory(settings, clock.surroundings());
        commands = new Commands(directory, member);
        member.store().put("a", Value.of(1));
    }

    @AfterEach
    void close() {
        commands.close();
    }

    @Test
    void backups() throws IOException {
        String name = "concord_backup_20270101T000000Z.backup";
        String backup =
                """
                {'name':'%s','bytes':…,'created_at':'2027-01-01T00:00:00Z','cluster':'concord',\
                'node':'n1','release':…,'revision':1,'log_time':'2027-01-01T00:00:00Z','keys':1,\
                'state_hash':…}\
                """
                        .formatted(name);
        assertCommand(backup, "backup create");
        assertCommand(backup, "backup verify " + name);

        Path damaged = directory.resolve("concord_backup_20260101T000000Z.backup");
        Files.writeString(damaged, "no backup");
        Files.setLastModifiedTime(damaged, FileTime.from(START.minusSeconds(1)));
        String all =
                "'backups':[%s,{'name':'%s','bytes':9,'created_at':'2026-12-31T23:59:59Z','problem':…}]"
                        .formatted(backup, damaged.getFileName());
        assertCommand("{" + all + ",'member':'n1'}", "backup list");
        assertHttp("{" + all + "}", "backups");

        assertCommand(
                "{'revision':…,'keys':1,'backup':" + backup + "}",
                "backup restore --force " + name);
        clock.advance(Duration.ofDays(2));
        assertCommand(
                "{'deleted':['" + name + "']}", "backup cleanup --keep-count 0 --keep-days 1");
    }

    @Test
    void leases() throws IOException {
        member.store().leases().grant(7, Duration.ofSeconds(60));
        commands.run("put", "b", "1", "--lease", "7").ok();
        clock.advance(Duration.ofMillis(20_500));
        member.store().put("tick", Value.of(1));
        String lease = "'id':7,'granted_ttl':60,'ttl':40";

        assertBoth("{'leases':[{" + lease + "}]}", "lease list", "leases");
        assertBoth("{" + lease + ",'keys':[{'key':'b'}]}", "lease show 7", "leases/7");
        assertCommand("{'id':7,'granted_ttl':60,'ttl':60}", "lease keep-alive 7");
        assertCommand("{'id':…,'granted_ttl':5,'ttl':5}", "lease grant 5s");
    }

    @Test
    void members() throws IOException {
        assertBoth(
                """
                {'cluster':{'name':'concord','id':…},\
                'members':[{'id':'n1','address':null,'role':'leader','lag_entries':0}]}\
                """,
                "cluster members",
                "cluster/members");
    }

    @Test
    void tokens() throws IOException {
        String token = "'id':…,'name':'app','roles':['viewer'],'created_at':'2027-01-01T00:00:00Z'";
        String expiring = token + ",'expires_at':'2027-01-01T01:00:00Z'";

        assertCommand("{" + expiring + ",'token':…}", "token create app --role viewer --ttl 1h");
        assertBoth("{'tokens':[{" + expiring + "}]}", "token list", "tokens");
        assertCommand(
                "{" + token + ",'expires_at':null,'token':…}", "token create app --role viewer");
    }

    @Test
    void roles() throws IOException {
        List<Grant> grants =
                List.of(
                        new Grant(
                                Set.of(Permission.WRITE, Permission.READ),
                                Optional.of(Key.of("a/"))),
                        new Grant(Set.of(Permission.READ), Optional.of(Key.of(new byte[] {-1}))),
                        new Grant(Set.of(Permission.DELETE), Optional.empty()));
        member.access().roles().put(new AccessRole("app", grants));

        assertBoth(
                """
                {'name':'app','built_in':false,'grants':[\
                {'permissions':['read','write'],'prefix':'a/'},\
                {'permissions':['read'],'prefix':'/w==','prefix_encoding':'base64'},\
                {'permissions':['delete'],'prefix':''}]}\
                """,
                "role show app",
                "roles/app");
    }

    /// The command line omits an absent `problem`, and has `keys` and `bytes` outside `storage`.
    @Test
    void status() throws IOException {
        String raft =
                "'node':'n1','role':'leader','leader':'n1','term':…,'commit_index':…,'applied_index':…,'ready':true";
        String quorum =
                "'quorum':{'voters':['n1'],'learners':[],'missing':[],'tolerance':0,'autopilot':false,'decisions':[]}";

        assertCommand(
                "{'servers':[{'endpoint':…,%s,'revision':1,'keys':1,'bytes':…,%s}]}"
                        .formatted(raft, quorum),
                "cluster status");
        assertHttp(
                """
                {%s,'problem':null,'revision':1,\
                'members':[{'id':'n1','address':null,'role':'leader','lag_entries':0}],\
                'storage':{'keys':1,'bytes':…},'clock_gap_seconds':0,'version':…,\
                'formats':{'backup':…,'command':…,'data directory':…,'snapshot':…},%s}\
                """
                        .formatted(raft, quorum),
                "status");
    }

    private void assertBoth(String expected, String command, String route) throws IOException {
        assertCommand(expected, command);
        assertHttp(expected, route);
    }

    private void assertCommand(String expected, String command) {
        assertJson(expected, commands.run((command + " -o json").split(" ", -1)).ok());
    }

    private void assertHttp(String data, String route) throws IOException {
        URI address = URI.create(commands.address() + "/api/v1/" + route);
        try (InputStream body = address.toURL().openStream()) {
            assertJson(
                    "{'status':'ok','data':" + data + "}",
                    new String(body.readAllBytes(), StandardCharsets.UTF_8).strip());
        }
    }

    private static void assertJson(String expected, String actual) {
        String json = expected.replace('\'', '"');
        String anyValue = "\\E(\\d+|\"[^\"]*\")\\Q";
        if (!actual.matches("\\Q" + json.replace("…", anyValue) + "\\E")) {
            assertEquals(json, actual);
        }
    }
}
