package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Value;
import concord.raft.Directories;
import concord.raft.Durable;
import concord.raft.LogOwner;
import concord.raft.config.RaftSettings;
import concord.raft.disk.log.Segments;
import concord.raft.disk.snapshot.SnapshotFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Whatever happens to one file or to two, the member has all its writes, or says what to do. If
/// the files still hold all writes, that advice keeps them.
@Tag("long")
class EveryFileTest {

    private static final Pattern MOVE = Pattern.compile("[Mm]ove (/.+) out of data.dir");
    private static final Pattern RENAME = Pattern.compile("[Rr]ename (\\S+) to ([\\w.-]*\\w)");
    private static final Pattern WRITE = Pattern.compile("write these lines into (\\S+): (.+)");
    private static final int KEYS = 16;

    @TempDir Path directory;

    private Durable member;
    private Path data;
    private Path older;
    private Path whole;

    LogOwner owner() {
        return LogOwner.SOLO;
    }

    /// It has a snapshot, closed segments and an open one.
    @BeforeEach
    void write() throws IOException {
        data = directory.resolve("data");
        older = directory.resolve("older");
        member = new Durable(data, owner()).with(RaftSettings.SNAPSHOT_LOG_BYTES, 1L << 20);
        try (Concord concord = member.open()) {
            concord.store().put("first", Value.of(1));
        }
        try (Concord concord = member.open()) {
            concord.store().put("large", Value.raw(new byte[1 << 20]));
        }
        for (int run = 0; run < 2; run++) {
            try (Concord concord = member.open()) {
                for (int i = 0; i < (KEYS - 2) / 2; i++) {
                    concord.store().put("key" + run + i, Value.of(i));
                }
            }
            if (run == 0) {
                Directories.copy(data, older);
            }
        }
        whole = Directories.copy(data, directory.resolve("whole"));
    }

    @Timeout(300)
    @Test
    void everyFaultOfOneFile() throws IOException {
        assertAll(Strike.all(whole, older).stream().map(it -> () -> check(List.of(it))));
    }

    /// `VerdictTest` judges all pairs. To start a member on each, give `-Dpairs=10000` and disable
    /// the timeouts.
    @Timeout(300)
    @Test
    void pairsOfFaults() throws IOException {
        List<List<Strike>> pairs = Strike.pairs(Strike.all(whole, older));
        Collections.shuffle(pairs, new Random(Long.getLong("seed", 1)));
        int count = Integer.getInteger("pairs", owner() == LogOwner.SOLO ? 150 : 15);
        assertAll(pairs.stream().limit(count).map(it -> () -> check(it)));
    }

    private void check(List<Strike> strikes) throws IOException {
        Directories.putBack(whole, data);
        boolean hasAllWrites =
                sufficientFiles().stream()
                        .anyMatch(files -> strikes.stream().allMatch(it -> it.spares(files)));
        addForeignFiles();
        for (Strike each : strikes) {
            each.apply(data, older);
        }
        List<String> refusals = new ArrayList<>();
        Supplier<@Nullable String> story = () -> strikes + ": " + refusals;
        do {
            try {
                if (!refusals.isEmpty() && !follow(refusals.getLast())) {
                    assertFalse(hasAllWrites, story);
                    assertTrue(refusals.getLast().contains("Move data.dir aside"), story);
                    return;
                }
                try (Concord concord = member.open()) {
                    assertEquals(KEYS, concord.status().keys(), story);
                    return;
                }
            } catch (ConcordException.OpenFailed e) {
                refusals.add(String.valueOf(e.getMessage()));
                assertTrue(refusals.getLast().contains(data + File.separator), story);
            }
        } while (refusals.size() < 5);
        throw new AssertionError("the advice does not end: " + story.get());
    }

    /// The whole log has all writes, and so has the snapshot with the log after it.
    private List<List<Path>> sufficientFiles() throws IOException {
        SnapshotFiles.Found snapshot = SnapshotFiles.in(member.snapshots()).getFirst();
        List<Segments.Segment> log = Segments.in(member.log()).all();
        List<Path> fromSnapshot = new ArrayList<>(List.of(data.relativize(snapshot.path())));
        log.stream()
                .filter(it -> it.last() > snapshot.at().getIndex())
                .forEach(it -> fromSnapshot.add(data.relativize(it.path())));
        return log.getFirst().first() > 0
                ? List.of(fromSnapshot)
                : List.of(
                        fromSnapshot, log.stream().map(it -> data.relativize(it.path())).toList());
    }

    private void addForeignFiles() throws IOException {
        for (Path folder : DiskFiles.tree(data).stream().filter(Files::isDirectory).toList()) {
            Files.createDirectory(folder.resolve("lost+found"));
            for (String name : List.of(".DS_Store", "._log_inprogress_1", "log_notes.txt")) {
                Files.writeString(folder.resolve(name), "foreign");
            }
        }
    }

    /// Takes the step that keeps all data, as an operator would, if the message has one.
    private boolean follow(String advice) throws IOException {
        Matcher move = MOVE.matcher(advice);
        Matcher rename = RENAME.matcher(advice);
        Matcher write = WRITE.matcher(advice.replaceFirst(", requires-tls.* never used TLS", ""));
        if (move.find()) {
            for (String file : move.group(1).split(" and ", -1)) {
                Directories.delete(Path.of(file));
            }
        } else if (rename.find()) {
            Path file = Path.of(rename.group(1));
            Files.move(file, file.resolveSibling(rename.group(2)));
        } else if (write.find()) {
            Files.write(Path.of(write.group(1)), List.of(write.group(2).split(", ", -1)));
        } else if (advice.contains("keeps all its data with concord cluster recover")) {
            Concord.recover(member.settings(), Set.of("*"));
        } else {
            return false;
        }
        return true;
    }

    @ParameterizedTest
    @EnumSource(names = {"MISSING", "EMPTY", "SHORTENED", "END_ZEROED"})
    void aLogWithoutItsEndIsRefused(FileFault fault) throws IOException {
        strike(fault, data.relativize(member.openSegment()));
        assertRefused("but this member had synced entry");
    }

    @Test
    void itIsRefusedAlsoWithoutTheRecordOfSyncs() throws IOException {
        Files.delete(member.openSegment());
        Files.delete(member.log().resolveSibling("synced"));
        assertRefused("but this member had synced entry");
    }

    @Test
    void anOlderVoteIsRefused() throws IOException {
        strike(FileFault.OLDER, data.relativize(member.log().resolve("raft-meta")));
        assertRefused("raft-meta is damaged: it is older than the other files");
    }

    @Test
    void aRecoveryLosesNothingToADamagedVote() throws IOException {
        Path vote = member.log().resolve("raft-meta");
        Files.writeString(vote, Files.readString(vote).replace("term=", "term=1"));
        assertRefused("keeps all its data with concord cluster recover");
        Concord.recover(member.settings(), Set.of("*"));
        try (Concord concord = member.open()) {
            assertEquals(KEYS, concord.status().keys());
        }
    }

    @Test
    void anOlderGroupIsRefused() throws IOException {
        Directories.putBack(older.resolve("raft"), data.resolve("raft"));
        assertRefused("but this member had synced entry");
    }

    @Test
    void aDirectoryWithOnlyItsFirstFilesDoesNotStartEmpty() throws IOException {
        Directories.delete(data.resolve("raft"));
        Files.delete(data.resolve("cluster"));
        assertRefused("it is missing, and so is the log");
    }

    @Test
    void aRecoveryGoesOnWithWhatIsLeft() throws IOException {
        Files.delete(member.openSegment());
        Files.delete(data.resolve("identity"));
        Concord.recover(member.settings(), Set.of("*"));
        try (Concord concord = member.open()) {
            assertEquals(KEYS - (KEYS - 2) / 2, concord.status().keys());
        }
    }

    @Test
    void aSnapshotThatDoesNotLoadCostsNoSegment() throws IOException {
        Files.createFile(member.snapshots().resolve("snapshot.4_500"));
        assertRefused("snapshot.4_500 is damaged");
    }

    private void assertRefused(String why) throws IOException {
        List<Path> files = Directories.files(data);
        String reason =
                assertThrows(ConcordException.OpenFailed.class, () -> member.open().close())
                        .toString();
        assertTrue(reason.contains(why), reason);
        assertTrue(
                Directories.files(data)
                        .containsAll(files.stream().filter(it -> !it.endsWith("lock")).toList()));
    }

    private void strike(FileFault fault, Path relative) throws IOException {
        fault.strike(data.resolve(relative), older.resolve(relative));
    }
}
