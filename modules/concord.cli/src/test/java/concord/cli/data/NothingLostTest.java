package concord.cli.data;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Commands;
import concord.core.Index;
import concord.core.Lifetime;
import concord.core.Put;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An export or an import says what it leaves out, and how far it has come.
class NothingLostTest {

    private Commands concord;
    private Store store;

    @BeforeEach
    void open(@TempDir Path directory) {
        concord = new Commands(directory, Settings.defaults());
        store = concord.member().store();
        long lease = store.leases().grant(Duration.ofHours(1)).id();
        store.put("a", 1);
        var _ = store.put(Put.of("lock", Value.of(1)).lifetime(new Lifetime.Leased(lease)));
    }

    @AfterEach
    void close() {
        concord.close();
    }

    @Test
    void aLeasedKeyDoesNotBecomePermanentThroughCsv() {
        String table = concord.run("export", "-", "--csv").ok();
        assertEquals(
                "1 imported, 1 belong to a lease and were skipped",
                concord.typing(table).run("import", "-").ok());
    }

    @Test
    void anObjectLeavesOutLeasedKeysAndRefusesATtl() {
        Commands.Ended export = concord.run("export", "-", "--object");
        assertEquals(Value.json("{\"a\":1}"), Value.json(export.out()));
        assertTrue(export.warned().contains("1 keys belong to a lease"), export::err);

        var _ = store.put(Put.of("session", Value.of(1)).ttl(Duration.ofHours(1)));
        String said = concord.run("export", "all.json", "--object").failed();
        assertTrue(said.contains("cannot hold the TTL of 'session'"), said);
    }

    @Test
    void anImportThatFailsHalfWayCountsItsWrites() {
        store.indexes().create(Index.of("ids", "/id").asUnique());
        concord.typing(
                IntStream.range(0, 250)
                        .mapToObj(i ->
                                "{\"key\":\"k%03d\",\"value\":{\"id\":%d}}".formatted(i, i % 249))
                        .collect(joining("\n")));

        String said = concord.run("import", "-", "-o", "json").failed();
        assertTrue(said.contains("200 entries of"), said);
        assertTrue(said.contains("\"outcome\":\"UNKNOWN\""), said);
    }
}
