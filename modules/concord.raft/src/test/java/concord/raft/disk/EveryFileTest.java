package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Value;
import concord.raft.Directories;
import concord.raft.Durable;
import concord.raft.LogOwner;
import concord.raft.config.RaftSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Whatever happens to one file, the member has all its writes, or says what to do.
@ParameterizedClass
@EnumSource(LogOwner.class)
class EveryFileTest {

    enum Fault {
        MISSING,
        EMPTY,
        SHORTENED,
        END_ZEROED,
        OLDER
    }

    private static final int KEYS = 16;

    @TempDir Path directory;
    private final LogOwner owner;
    private Durable member;
    private Path data;
    private Path older;
    private Path whole;

    EveryFileTest(LogOwner owner) {
        this.owner = owner;
    }

    /// It has a snapshot, closed segments and an open one.
    @BeforeEach
    void write() throws IOException {
        data = directory.resolve("data");
        member = new Durable(data, owner).with(RaftSettings.SNAPSHOT_LOG_BYTES, 1L << 20);
        try (Concord concord = member.open()) {
            concord.store().put("first", Value.of(1));
        }
        older = Directories.copy(data, directory.resolve("older"));
        try (Concord concord = member.open()) {
            concord.store().put("large", Value.raw(new byte[1 << 20]));
        }
        for (int run = 0; run < 2; run++) {
            try (Concord concord = member.open()) {
                for (int i = 0; i < (KEYS - 2) / 2; i++) {
                    concord.store().put("key" + run + i, Value.of(i));
                }
            }
        }
        whole = Directories.copy(data, directory.resolve("whole"));
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void noWriteIsLostInSilence(Fault fault) throws IOException {
        for (Path file : Directories.files(whole)) {
            Directories.putBack(whole, data);
            strike(fault, file);
            try (Concord concord = member.open()) {
                assertEquals(KEYS, concord.status().keys(), file::toString);
            } catch (ConcordException.OpenFailed e) {
                assertTrue(e.toString().contains("Move data.dir aside"), () -> file + ": " + e);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"MISSING", "EMPTY", "SHORTENED", "END_ZEROED"})
    void aLogWithoutItsEndIsRefused(Fault fault) throws IOException {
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
        strike(Fault.OLDER, data.relativize(member.log().resolve("raft-meta")));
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

    private void strike(Fault fault, Path relative) throws IOException {
        Path file = data.resolve(relative);
        byte[] bytes = Files.readAllBytes(file);
        int used = bytes.length;
        while (used > 0 && bytes[used - 1] == 0) {
            used--;
        }
        byte[] shortened = Arrays.copyOf(bytes, Math.max(0, used - Math.min(used / 4, 100) - 1));
        switch (fault) {
            case MISSING -> Files.delete(file);
            case EMPTY -> Files.write(file, new byte[0]);
            case SHORTENED -> Files.write(file, shortened);
            case END_ZEROED -> Files.write(file, Arrays.copyOf(shortened, bytes.length));
            case OLDER ->
                    Files.write(
                            file,
                            Files.readAllBytes(
                                    (Files.exists(older.resolve(relative)) ? older : data)
                                            .resolve(relative)));
        }
    }
}
