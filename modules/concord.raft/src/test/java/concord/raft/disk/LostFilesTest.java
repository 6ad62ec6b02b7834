package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.BackupDownload;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Settings;
import concord.core.Value;
import concord.core.spi.Event;
import concord.raft.Directories;
import concord.raft.Durable;
import concord.raft.Hidden;
import concord.raft.LogOwner;
import concord.raft.disk.directory.FileWatch;
import concord.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The files of a running member are deleted or replaced.
class LostFilesTest {

    enum Fault {
        ALL_DELETED,
        DIRECTORY_REPLACED,
        FILES_OVERWRITTEN,
        SEGMENT_DELETED,
        SEGMENT_REPLACED,
        SEGMENT_EMPTIED,
        VOTE_DELETED
    }

    @TempDir Path directory;

    static Stream<Arguments> faults() {
        return Stream.of(LogOwner.values())
                .flatMap(owner -> Stream.of(Fault.values()).map(it -> Arguments.of(owner, it)));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("faults")
    void theOnlyMemberRefusesWritesAndStillGivesABackup(LogOwner owner, Fault fault)
            throws IOException {
        Path data = directory.resolve("data");
        Durable member = new Durable(data, owner);
        try (Concord concord = member.open()) {
            concord.store().put("a", Value.of(1));
            Path copy = Directories.copy(data, directory.resolve("copy"));
            concord.store().put("b", Value.of(2));
            strike(fault, member, data, copy);

            awaitStop(concord);
            String why =
                    assertThrows(
                                    ConcordException.Unavailable.class,
                                    () -> concord.store().put("c", Value.of(3)))
                            .toString();
            assertTrue(why.contains("deleted or replaced"), why);
            assertTrue(
                    concord.store().reading(Consistency.EVENTUAL).get("b").isPresent(),
                    "it is live");
            assertEquals(2, concord.backups().create().keys());
            try (BackupDownload download = concord.backups().download();
                    Concord other = Concord.inMemory()) {
                other.backups().restore(download.stream());
                assertEquals(Value.of(2), other.store().get("b").orElseThrow().value());
            }
            assertEquals(List.of(), member.events(Event.Failed.class), "a server would exit");
        }
    }

    /// The member cannot begin the next segment, and notices that before it looks at its files.
    @Tag("long")
    @Test
    void aWriteThatFailsFirstDoesNotCostTheBackup() throws IOException {
        Path data = directory.resolve("data");
        Durable member = new Durable(data).with(Settings.VALUE_MAX_BYTES, 64L << 20);
        try (Concord concord = member.open()) {
            concord.store().put("segment", Value.raw(new byte[33 << 20]));
            Directories.delete(data);
            assertThrows(ConcordException.class, () -> concord.store().put("a", Value.of(1)));
            awaitStop(concord);
            assertEquals(1, concord.backups().create().keys());
            assertEquals(List.of(), member.events(Event.Failed.class));
        }
    }

    @Tag("long")
    @Test
    void aMemberFailsOnlyWhileTheOthersHaveTheData() throws IOException {
        Set<String> failed = ConcurrentHashMap.newKeySet();
        try (TestCluster cluster =
                TestCluster.of(3)
                        .observers(id ->
                                List.of(event -> {
                                    if (event instanceof Event.Failed) {
                                        failed.add(id);
                                    }
                                }))
                        .start(directory)) {
            cluster.awaitLeader().store().put("a", Value.of(1));
            cluster.awaitApplied();
            Directories.delete(cluster.directory("n1"));
            awaitStop(cluster.member("n1"));
            Durable.await(() -> failed.contains("n1"));

            Directories.delete(cluster.directory("n2"));
            Directories.delete(cluster.directory("n3"));
            awaitStop(cluster.member("n2"));
            awaitStop(cluster.member("n3"));
            assertEquals(1, cluster.member("n2").backups().create().keys());
            assertFalse(failed.contains("n2") || failed.contains("n3"));
        }
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource
    void writesGoOnDuringARenameThatIsUndone(LogOwner owner) throws IOException {
        Path data = directory.resolve("data");
        Durable member = new Durable(data, owner);
        int written = 0;
        try (Concord concord = member.open()) {
            Object watch = Hidden.field(concord, "member", "engine", "files", "watch");
            Path away = Files.move(data, directory.resolve("away"));
            while ((int) Hidden.field(watch, "findings") < 4) {
                concord.store().put("a", Value.of(++written));
            }
            Files.move(away, data);
            Durable.await(() -> !((FileWatch) watch).isSuspicious());
            concord.store().put("a", Value.of(++written));
        }
        try (Concord concord = member.open()) {
            assertEquals(Value.of(written), concord.store().get("a").orElseThrow().value());
        }
    }

    private static void awaitStop(Concord member) {
        Durable.await(() ->
                member.status()
                        .problem()
                        .filter(it -> it.contains("deleted or replaced"))
                        .isPresent());
    }

    private static void strike(Fault fault, Durable member, Path data, Path copy)
            throws IOException {
        Path segment = member.openSegment();
        switch (fault) {
            case ALL_DELETED -> Directories.delete(data);
            case DIRECTORY_REPLACED -> {
                Files.move(data, data.resolveSibling("moved"));
                Directories.copy(copy, data);
            }
            case FILES_OVERWRITTEN -> {
                for (Path file : Directories.files(copy)) {
                    Files.write(data.resolve(file), Files.readAllBytes(copy.resolve(file)));
                }
            }
            case SEGMENT_DELETED -> Files.delete(segment);
            case SEGMENT_REPLACED ->
                    Files.move(
                            copy.resolve(data.relativize(segment)),
                            segment,
                            StandardCopyOption.ATOMIC_MOVE);
            case SEGMENT_EMPTIED -> Files.write(segment, new byte[0]);
            case VOTE_DELETED -> Files.delete(member.log().resolve("raft-meta"));
        }
    }
}
