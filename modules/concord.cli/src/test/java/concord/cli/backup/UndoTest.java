package concord.cli.backup;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.cli.Commands;
import concord.core.Entry;
import concord.core.Lifetime;
import concord.core.Put;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `undelete`, `backup download` and `backup restore --prefix`.
class UndoTest {

    private final Path directory;
    private final Commands concord;
    private final Store store;

    UndoTest(@TempDir Path directory) {
        this.directory = directory;
        concord =
                new Commands(
                        directory,
                        Settings.builder()
                                .set(Settings.BACKUP_DIR, directory.resolve("kept"))
                                .build());
        store = concord.member().store();
    }

    @AfterEach
    void close() {
        concord.close();
    }

    private String content() {
        try (Stream<Entry> all = store.stream(Range.all())) {
            return all.map(it -> it.key() + "=" + it.value()).collect(Collectors.joining(" "));
        }
    }

    private long lease() {
        return store.leases().grant(Duration.ofHours(1)).id();
    }

    /// Returns the name of a backup from before some changes.
    private String mistake() {
        Stream.of("a/changed", "a/deleted", "a/same", "b")
                .forEach(it -> store.put(it, Value.of(1)));
        var _ = store.put(Put.of("a/held", Value.of(1)).lease(lease()));
        String name = concord.member().backups().create().name();
        Stream.of("a/changed", "a/new", "b").forEach(it -> store.put(it, Value.of(2)));
        Stream.of("a/deleted", "a/held").forEach(store::delete);
        return name;
    }

    @Test
    void aDryRunListsTheChangesAndMakesNone() {
        String name = mistake();
        long revision = concord.member().status().revision();
        assertEquals(
                """
                replace  a/changed
                create   a/deleted
                held     a/held
                keep     a/new
                a restore would give: 1 created, 1 replaced, 1 already equal, 1 kept, 1 held and skipped\
                """,
                concord.run("backup", "restore", name, "--prefix=a/", "--dry-run").ok());
        concord.run("backup", "restore", name, "--dry-run", "--force").refused();
        concord.run("backup", "restore", name, "--prefix=", "--force").refused();
        assertTrue(
                concord.run("backup", "restore", name, "--prefix=c")
                        .failed()
                        .contains("no key with the prefix 'c'"));
        assertEquals(revision, concord.member().status().revision());
    }

    @Test
    void aPrefixComesBackAndTheRestStays() {
        String name = mistake();
        concord.run("backup", "restore", name, "--prefix=a/", "--if-absent").ok();
        assertEquals("a/changed=2 a/deleted=1 a/new=2 a/same=1 b=2", content());
        assertEquals(
                1, concord.typing("no\n").run("backup", "restore", name, "--prefix=a/").code());
        assertEquals("a/changed=2 a/deleted=1 a/new=2 a/same=1 b=2", content());
        assertEquals(
                0, concord.typing("yes\n").run("backup", "restore", name, "--prefix=a/").code());
        assertEquals("a/changed=1 a/deleted=1 a/new=2 a/same=1 b=2", content());
    }

    @Test
    @Tag("long")
    void manyLargeAndCompressedValuesComeBackWithTheirTtls() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 250; i++) {
            byte[] value = new byte[i % 50 == 0 ? 700_000 : 5_000];
            if (i % 100 == 0) {
                random.nextBytes(value);
            }
            var _ = store.put(Put.of("a/" + i, Value.raw(value)).ttl(Duration.ofHours(1)));
        }
        var before = store.list(Range.prefix("a/")).entries().stream().map(Entry::value).toList();
        String name = concord.member().backups().create().name();
        store.deleteRange(Range.prefix("a/"));
        assertEquals(
                "{\"create\":250,\"replace\":0,\"equal\":0,\"keep\":0,\"held\":0,\"conflict\":0}",
                concord.run("backup", "restore", name, "--prefix=a/", "-o", "json").ok());
        var after = store.list(Range.prefix("a/")).entries();
        assertEquals(before, after.stream().map(Entry::value).toList());
        assertTrue(after.stream().allMatch(it -> it.expiresAt().isPresent()));
    }

    @Test
    void aDownloadIsTheStoredFileAndADamagedOneRestoresNothing() throws IOException {
        String name = mistake();
        concord.run("backup", "download", name, "here").ok();
        byte[] file = Files.readAllBytes(directory.resolve("here").resolve(name));
        assertArrayEquals(Files.readAllBytes(directory.resolve("kept").resolve(name)), file);
        assertTrue(
                concord.run("backup", "download", name, "here")
                        .failed()
                        .contains("already exists"));
        concord.run("backup", "download", "concord_backup_20200101T000000Z.backup").failed();
        concord.run("backup", "download", "../kept/" + name).refused();
        String before = content();
        Files.write(directory.resolve("cut"), Arrays.copyOf(file, file.length - 1));
        assertTrue(
                concord.run("backup", "restore", "cut", "--prefix=a/", "--force")
                        .failed()
                        .contains("cut short"));
        assertEquals(before, content());
    }

    @Test
    void noLockWithATtlIsReplacedOrBroughtBack() {
        List<String> keys = List.of("shedlock/released", "shedlock/taken", "shop/mutex");
        keys.forEach(it -> store.put(it, Value.of("first"), Lifetime.ttl(Duration.ofHours(1))));
        String name = concord.member().backups().create().name();
        store.delete("shedlock/released");
        keys.subList(1, 3)
                .forEach(
                        it -> store.put(it, Value.of("second"), Lifetime.ttl(Duration.ofHours(1))));
        String before = content();

        concord.run("backup", "restore", name, "--prefix=sh", "--force").ok();
        assertTrue(
                concord.run("undelete", "shedlock/released").failed().contains("part of a lock"));

        assertEquals(before, content());
    }

    @Test
    void theLastValueOfADeletedKeyComesBack() {
        store.put("a", Value.of(1));
        store.delete("a");
        var _ = store.put(Put.of("a", Value.of(2)).ttl(Duration.ofHours(1)));
        store.delete("a");
        store.put("b", Value.of(3));
        assertEquals("revision 6, with the value of revision 3", concord.run("undelete", "a").ok());
        assertEquals("a=2 b=3", content());
        assertTrue(store.get("a").orElseThrow().expiresAt().isPresent());
        assertTrue(concord.run("undelete", "a").failed().contains("exists"));
    }

    @Test
    void aKeyOfALeaseAndOneOutsideTheHistoryStayAbsent() {
        var _ = store.put(Put.of("held", Value.of(1)).lease(lease()));
        store.delete("held");
        assertTrue(concord.run("undelete", "held").failed().contains("had a lease"));
        assertTrue(concord.run("undelete", "never").failed().contains("no deletion"));
        assertEquals("", content());
    }
}
