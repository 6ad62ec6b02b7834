package concord.cli.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Commands;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// CSV export and import round trips.
class TablesTest {

    @TempDir Path directory;

    private Commands concord;

    @BeforeEach
    void start() {
        concord = new Commands(directory, Settings.defaults());
    }

    @AfterEach
    void stop() {
        concord.close();
    }

    @Test
    void areExportedAndImported() {
        concord.run("put", "prices/tea", "3.50").ok();
        concord.run("put", "prices/note", "=SUM(A1)").ok();

        assertEquals("2 keys in t.csv", concord.run("export", "t.csv", "--csv").ok());
        concord.run("delete", "prices/tea").ok();
        concord.run("put", "prices/note", "changed").ok();

        assertEquals("2 imported", concord.run("import", "t.csv").ok());
        assertEquals(
                """
                key,value,expires_at,encoding,key_encoding,lease
                prices/note,"'=SUM(A1)",,,,
                prices/tea,3.50,,,,\
                """,
                concord.run("export", "-", "--csv").ok());
        assertEquals(
                Value.of("=SUM(A1)"),
                concord.member().store().get("prices/note").orElseThrow().value());
    }

    @Test
    void needTheNamesOfTheirColumns() throws IOException {
        Files.writeString(directory.resolve("t.CSV"), "a;1\nb;2\n");

        String said = concord.run("import", "t.CSV").failed();

        assertTrue(said.contains("line 1 of t.CSV: CSV needs a header row with the columns"), said);
    }

    @Test
    void inUtf16OrBelowAnotherLineAreRefusedWithTheCause() {
        for (byte[] table :
                List.of(
                        "key,value\na,1\n".getBytes(StandardCharsets.UTF_16),
                        "sep=;\nkey;value\na;1\n".getBytes(StandardCharsets.UTF_8))) {
            String said = concord.typing(table).run("import", "-").failed();
            assertTrue(said.contains("CSV in UTF-8 whose first line names the columns"), said);
        }
    }

    @Test
    void mayHaveMoreColumnsWhichAreLeftOut() throws IOException {
        Files.writeString(directory.resolve("t.csv"), "key,note,value\na,first,1\n");

        Commands.Ended ended = concord.run("import", "t.csv");

        assertEquals("1 imported", ended.out().strip());
        assertTrue(ended.err().contains("t.csv: ignored the columns note; an entry"), ended.err());
        assertEquals(Value.of(1), concord.member().store().get("a").orElseThrow().value());
    }

    @Test
    void nameTheLineThatIsWrongAndChangeNothing() {
        String table = "key,value\na,1\nb,2,3\n";
        String said =
                concord.typing(table.getBytes(StandardCharsets.UTF_8)).run("import", "-").failed();

        assertTrue(said.contains("line 3 of standard input: the row does not match"), said);
        assertTrue(said.contains("nothing was imported"), said);
        assertEquals(0, concord.member().status().keys());
    }

    @Test
    void takeATtlAsPutDoes() {
        concord.typing("key,value,ttl\na,1,1h\n").run("import", "-").ok();

        Store store = concord.member().store();
        Instant end = store.get("a").orElseThrow().expiresAt().orElseThrow();
        assertEquals(1, Duration.between(store.now(), end).plusMinutes(5).toHours());
        concord.typing("key,value,ttl\na,1,0s\n").run("import", "-").failed();
    }

    @Test
    @Tag("long")
    void haveCellsOfMoreThanTwentyMillionCharacters() {
        concord.typing("key,encoding,value\na,base64," + "AAAA".repeat(5_100_000) + "\n");

        assertEquals("1 would be imported", concord.run("import", "--dry-run", "-").ok());
    }

    @Test
    void nameTheLineOfAWrongCell() {
        for (String before : List.of("", "a,1,\n", "a,\"x\ny\",\n\n")) {
            String said =
                    concord.typing("key,value,ttl\n" + before + "b,2,soon\n")
                            .run("import", "-")
                            .failed();

            assertTrue(said.contains("line " + (2 + before.lines().count()) + " of"), said);
        }
    }
}
