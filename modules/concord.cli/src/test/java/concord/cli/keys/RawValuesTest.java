package concord.cli.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Commands;
import concord.core.Query;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.core.recipe.Election;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The commands over data as etcd's clients write it.
class RawValuesTest {

    private final Commands concord;
    private final Store store;

    RawValuesTest(@TempDir Path directory) {
        concord = new Commands(directory, Settings.defaults());
        store = concord.member().store();
    }

    @AfterEach
    void close() {
        concord.close();
    }

    private static Value raw(String text) {
        return Value.raw(text.getBytes(StandardCharsets.UTF_8));
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void textIsShownAsTextExceptToPrograms() {
        store.put("greeting", raw("héllo"));
        store.put("escape", raw("\033[2J"));

        assertEquals("héllo", concord.run("get", "greeting").out());
        assertHas("aMOpbGxv", concord.run("list", "-o", "json").ok());
        assertHas("héllo", concord.run("list").ok());
        assertHas("0x1b5b324a", concord.run("list").ok());
        assertHas("héllo", concord.run("watch", "--from-revision", "1", "--count", "1").ok());
        assertEquals("héllo\n", concord.onScreen().run("get", "greeting").out());
        assertHas("4 raw bytes", concord.onScreen().run("get", "escape").refused());
        assertHas("héllo", concord.run("delete", "greeting", "--previous").ok());
    }

    @Test
    void aQuerySaysWhenItSkippedRawValues() {
        store.put("a", raw("{\"zone\": \"eu\"}"));
        store.put("b", Value.json("{\"zone\": \"eu\"}"));

        for (String mode : List.of("--keys-only", "--count", "--delete")) {
            assertHas(
                    "'a'; add --include-raw",
                    concord.run("query", "--where", "/zone = eu", mode).err());
        }
        assertEquals("", concord.run("query", "--where", "/zone = us").err());
        assertHas(
                "{\"zone\": \"eu\"}",
                concord.run("query", "--where", "/zone = eu", "--include-raw").ok());
        concord.run("index", "create", "zone", "/zone", "--include-raw").ok();
        assertHas("included", concord.run("index", "list").ok());
        assertHas("\na ", concord.run("index", "lookup", "zone", "eu").ok());
    }

    @Test
    void leaseIdsAreAlsoHexadecimal() {
        store.leases().grant(0x375fdb9cb3c3f1faL, Duration.ofHours(1));

        assertHas("0x375fdb9cb3c3f1fa", concord.run("lease", "list").ok());
        concord.run("put", "leased", "1", "--lease", "0x375fdb9cb3c3f1fa").ok();
        assertHas("leased", concord.run("lease", "show", "0x375fdb9cb3c3f1fa").ok());
        assertHas("Put 0x before", concord.run("lease", "show", "375fdb9cb3c3f1fa").refused());
    }

    @Test
    void aHolderMayBeAClientOfEtcd() {
        store.put("locks/deploy/1f", raw(""));
        store.put("elections/chief/1f", raw("node-a"));

        assertEquals(75, concord.run("lock", "--wait", "0", "deploy", "true").code());
        assertEquals(
                Optional.of("node-a"), new Election(store, "chief", Duration.ofHours(1)).leader());
    }

    @Test
    void textSurvivesCsv() {
        List<String> texts =
                List.of(
                        "hello",
                        "",
                        " a ",
                        "=1",
                        "'=1",
                        "TRUE",
                        "a\r\n\"b\",\r",
                        "\n",
                        "\0",
                        "{ }",
                        "a\\");
        texts.forEach(text -> store.put("k" + texts.indexOf(text), raw(text)));

        assertHas("aGVsbG8=", concord.run("export", "-", "--csv").ok());
        String csv = concord.run("export", "-", "--csv", "--text").out();
        assertHas("k0,hello,,text,", csv);
        assertHas("k3,\"'=1\"", csv);
        store.deleteWhere(Query.all());
        concord.typing(csv).run("import", "-").ok();
        for (String text : texts) {
            assertEquals(raw(text), store.get("k" + texts.indexOf(text)).orElseThrow().value());
        }
    }
}
