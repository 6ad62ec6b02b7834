package concord.raft.disk.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.raft.Durable;
import concord.raft.config.RaftSettings;
import concord.raft.disk.DiskFiles;
import concord.raft.disk.log.StoredMembership;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.util.MD5FileUtil;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member whose log was cut needs its snapshot, even if the accompanying files are damaged or
/// missing.
class SnapshotFilesTest {

    private static final int KEYS = 4;
    private static int values;

    @TempDir private static Path original;
    @TempDir Path directory;
    private Durable member = member(Path.of("unused"));

    private static Durable member(Path directory) {
        return new Durable(directory)
                .with(RaftSettings.SNAPSHOT_LOG_BYTES, 6L << 20)
                .with(Settings.HISTORY_MAX_BYTES, 1L << 20);
    }

    @BeforeAll
    static void writeMoreThanTheLogKeeps() {
        Durable member = member(original);
        try (Concord concord = member.open()) {
            Durable.await(() -> {
                Durable.fill(concord.store(), "key", KEYS, 1 << 20);
                values += KEYS;
                return !hasFirstEntry(member);
            });
        }
    }

    @BeforeEach
    void copy() throws IOException {
        for (Path path : DiskFiles.tree(original)) {
            if (!path.equals(original)) {
                Files.copy(path, directory.resolve(original.relativize(path)));
            }
        }
        member = member(directory);
    }

    private static boolean hasFirstEntry(Durable member) {
        return Durable.list(member.log()).stream()
                .anyMatch(file -> file.getFileName().toString().matches("log_(inprogress_)?0.*"));
    }

    private List<Path> sums() {
        return Durable.list(member.snapshots()).stream()
                .filter(file -> file.toString().endsWith(".md5"))
                .toList();
    }

    private void assertOpensWhole() throws IOException {
        try (Concord concord = member.open()) {
            assertEquals(KEYS, concord.status().keys());
            assertEquals(values, concord.status().revision());
        }
        Path newest = SnapshotFiles.in(member.snapshots()).getFirst().path();
        assertNotNull(MD5FileUtil.readStoredMd5ForFile(newest.toFile()));
        MD5FileUtil.verifySavedMD5(newest.toFile(), MD5FileUtil.computeMd5ForFile(newest.toFile()));
    }

    @Test
    void opensWithSumsThatCannotBeRead() throws IOException {
        for (Path sum : sums()) {
            Files.writeString(sum, "X" + Files.readString(sum).substring(1));
        }
        assertOpensWhole();
    }

    @Test
    void opensWithoutSums() throws IOException {
        for (Path sum : sums()) {
            Files.delete(sum);
        }
        assertOpensWhole();
    }

    /// Only the name tells where the log goes on, so a higher index would skip entries.
    @ParameterizedTest
    @ValueSource(ints = {-1, 1, 1000})
    @Tag("long")
    void refusesASnapshotWithAWrongNameUntilItIsCorrected(int shift) throws IOException {
        SnapshotFiles.Found newest = SnapshotFiles.in(member.snapshots()).getFirst();
        String name =
                SnapshotFiles.getSnapshotFileName(
                        newest.at().getTerm() + (shift < 0 ? 1 : 0),
                        newest.at().getIndex() + shift);
        Path renamed = Files.move(newest.path(), newest.path().resolveSibling(name));

        for (Executable start :
                List.<Executable>of(
                        () -> member.open().close(),
                        () -> Concord.recover(member.settings(), Set.of("*")))) {
            String why = assertThrows(ConcordException.OpenFailed.class, start).toString();
            assertTrue(why.contains("its name should be " + newest.path()), why);
        }

        Files.move(renamed, newest.path());
        assertOpensWhole();
    }

    /// A sum is written before its snapshot. Ratis cleans up when it likes, and deletes those
    /// without one.
    @Test
    void aCleanUpLeavesTheSumOfASnapshotThatIsBeingWritten() throws IOException {
        Path group = directory.resolve("group");
        try (var storage = StoredMembership.storage(group, RaftStorage.StartupOption.FORMAT)) {
            SnapshotFiles snapshots = new SnapshotFiles();
            snapshots.init(storage);
            Path sum = Files.writeString(group.resolve("sm/snapshot.1_100.md5"), "sum");
            snapshots.cleanupOldSnapshots(
                    new SnapshotRetentionPolicy() {
                        @Override
                        public int getNumSnapshotsRetained() {
                            return 1;
                        }
                    });
            assertTrue(Files.exists(sum));
        }
    }

    @Test
    void aCleanUpLeavesTheSnapshotInUseThoughAnotherClaimsToBeNewer() throws IOException {
        Path group = directory.resolve("group");
        try (var storage = StoredMembership.storage(group, RaftStorage.StartupOption.FORMAT)) {
            SnapshotFiles snapshots = new SnapshotFiles();
            snapshots.init(storage);
            for (int index : List.of(300, 500, 900)) {
                Files.createFile(group.resolve("sm/snapshot.1_" + index));
            }
            snapshots.deleteOld(1, 500);
            assertEquals(
                    List.of(900L, 500L),
                    snapshots.all().stream().map(it -> it.at().getIndex()).toList());
        }
    }

    /// Ratis would wait for the entries between for ever.
    @Test
    void refusesALogThatDoesNotGoOnWhereTheStateIs() throws IOException {
        for (Path file : Durable.list(member.snapshots())) {
            Files.delete(file);
        }
        var refused = assertThrows(ConcordException.OpenFailed.class, member::open);
        assertTrue(refused.toString().contains("begins with entry"), refused::toString);
    }

    /// A crash between the two steps by which a received snapshot takes the place of the state.
    @Test
    void opensWithSnapshotsThatWereMovedAside() throws IOException {
        Path snapshots = member.snapshots();
        Path aside = snapshots.resolveSibling("sm.tmp20260101-000000_000");
        Files.move(snapshots, aside);
        assertOpensWhole();
        assertFalse(Files.exists(aside));
    }

    /// A crash after them.
    @Test
    void deletesThoseThatWereMovedAsideWhenOthersHaveTakenTheirPlace() throws IOException {
        Path aside = member.snapshots().resolveSibling("sm.tmp20260101-000000_000");
        Files.createDirectories(aside);
        Files.writeString(aside.resolve("snapshot.1_1"), "old");
        assertOpensWhole();
        assertFalse(Files.exists(aside));
    }
}
