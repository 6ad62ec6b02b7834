package concord.raft.membership.autopilot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Value;
import concord.raft.Calm;
import concord.raft.Directories;
import concord.raft.disk.RepairAdvice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A member with a bad directory sets it aside, and joins as a new one.
@Tag("long")
@Timeout(120)
class FreshStartTest {

    @TempDir Path directory;

    private static void assertRejoins(Fleet fleet, String name, String before) throws IOException {
        Path data = fleet.directory(name);
        List<Path> files =
                Directories.files(data).stream().filter(it -> it.startsWith("raft")).toList();
        fleet.start(name).awaitRest(3);
        assertNotEquals(before, fleet.id(name));
        assertEquals(Value.of(1), fleet.get(name).store().get("key").orElseThrow().value());
        assertTrue(Directories.files(data.resolve("aside/1")).containsAll(files));
    }

    @Test
    void afterARollbackAndAfterDamage() throws IOException {
        try (Fleet fleet = new Fleet(directory).set("cluster.replace-after", "2s")) {
            fleet.start("a", "b", "c").awaitRest(3);
            String second = fleet.id("b");
            fleet.set("cluster.replace-after", "20s").get("a").store().put("key", Value.of(0));
            Path copy = Directories.copy(fleet.directory("b"), directory.resolve("copy"));
            fleet.get("b").store().put("key", Value.of(1));
            fleet.stop("b");
            fleet.start("b").awaitRest(3);
            fleet.set("cluster.replace-after", "2s").stop("b");
            Directories.putBack(copy, fleet.directory("b"));
            assertRejoins(fleet, "b", second);

            String third = fleet.id("c");
            fleet.stop("c");
            Files.write(fleet.directory("c").resolve("format"), new byte[0]);
            assertRejoins(fleet, "c", third);
        }
    }

    @Test
    void notWithoutAMajorityAndNeverIntoAClusterOfItsOwn() throws IOException {
        try (Fleet fleet = new Fleet(directory).set("cluster.bootstrap-expect", "1")) {
            fleet.start("a").set("cluster.open-timeout", "2s").stop("a");
            Path data = fleet.directory("a");
            Files.delete(data.resolve("identity"));
            assertFails(fleet, "Move data.dir aside");
            assertFalse(Files.exists(data.resolve("aside")));

            // As if it had crashed after it had set its files aside, and the others had gone.
            Directories.delete(data);
            Files.createDirectories(data.resolve("aside/1"));
            assertFails(fleet, "may only join");
        }
    }

    @Test
    void notForAnotherClusterOfTheSameName() throws IOException {
        try (Fleet fleet = new Fleet(directory).set("cluster.bootstrap-expect", "1")) {
            fleet.start("a").stop("a");
            fleet.start("b").set("cluster.open-timeout", "2s");
            Files.delete(fleet.directory("a").resolve("identity"));
            assertFails(fleet, "Move data.dir aside");
            assertFalse(Files.exists(fleet.directory("a").resolve("aside")));
        }
    }

    @Test
    void notForAnEarlierCopyOfItselfThatHasGoneOn() throws IOException {
        try (Fleet fleet = new Fleet(directory).set("cluster.bootstrap-expect", "1")) {
            fleet.start("a").stop("a");
            Path copy = Directories.copy(fleet.directory("a"), directory.resolve("copy"));
            fleet.start("a");
            write(fleet, "a", 3);
            fleet.copy("a", "b");
            Directories.putBack(copy, fleet.directory("a"));
            fleet.start("a");
            write(fleet, "a", 20);
            assertKeptWhicheverIsGarbled(fleet, "b", "format|identity");
        }
    }

    /// The other history has committed more, and none of its voters has the write.
    @Test
    void notForAnotherHistoryWhicheverFileIsDamaged() throws IOException {
        try (Fleet fleet = new Fleet(directory).set("cluster.bootstrap-expect", "1")) {
            fleet.start("a").stop("a");
            Path data = fleet.directory("a");
            Path common = Directories.copy(data, directory.resolve("common"));
            fleet.start("a").get("a").store().put("only here", Value.of(1));
            fleet.stop("a");
            Path fork = Directories.copy(data, directory.resolve("fork"));
            Directories.putBack(common, data);
            fleet.set("cluster.leave-on-stop", "true").start("a").start("b").stop("a");
            fleet.awaitRest(1);
            write(fleet, "b", 20);
            Directories.putBack(fork, data);
            assertKeptWhicheverIsGarbled(fleet, "a", "format|cluster|identity|.*raft-meta(.conf)?");
        }
    }

    @Test
    void notForVotersThatWerePutBack() throws IOException {
        try (Fleet fleet = new Fleet(directory)) {
            // The refused starts ask only briefly, and must find b and c with a leader.
            Calm.SETTINGS.forEach(fleet::set);
            fleet.start("a", "b", "c").awaitRest(3);
            fleet.stop("a", "b", "c");
            for (String name : List.of("b", "c")) {
                Directories.copy(fleet.directory(name), directory.resolve("copy-" + name));
            }
            fleet.start("a", "b").start("c");
            write(fleet, "a", 30);
            fleet.stop("a", "b", "c");
            for (String name : List.of("b", "c")) {
                Directories.putBack(directory.resolve("copy-" + name), fleet.directory(name));
            }
            fleet.start("b", "c");
            assertKeptWhicheverIsGarbled(fleet, "a", "identity");
            Path log = Files.move(fleet.directory("a").resolve("raft"), directory.resolve("moved"));
            assertFails(fleet, RepairAdvice.ONLY_COPY);
            Directories.putBack(log, Files.createDirectories(fleet.directory("a").resolve("raft")));
            write(fleet, "b", 60);
            assertKeptWhicheverIsGarbled(fleet, "a", "format");
        }
    }

    private static void write(Fleet fleet, String name, int count) {
        for (int i = 0; i < count; i++) {
            fleet.get(name).store().put("key", Value.of(i));
        }
    }

    private static void assertKeptWhicheverIsGarbled(Fleet fleet, String name, String pattern)
            throws IOException {
        Path data = fleet.set("cluster.open-timeout", "500ms").directory(name);
        List<Path> files =
                Directories.files(data).stream()
                        .filter(it -> it.toString().matches(pattern))
                        .map(data::resolve)
                        .toList();
        assertFalse(files.isEmpty());
        for (Path file : files) {
            byte[] intact = Files.readAllBytes(file);
            Files.writeString(file, "garbled");
            String reason =
                    assertThrows(CompletionException.class, () -> fleet.start(name), file::toString)
                            .toString();
            assertTrue(reason.contains(RepairAdvice.ONLY_COPY), reason);
            assertFalse(Files.exists(data.resolve("aside")), reason);
            Files.write(file, intact);
        }
    }

    private static void assertFails(Fleet fleet, String why) {
        String reason = assertThrows(CompletionException.class, () -> fleet.start("a")).toString();
        assertTrue(reason.contains(why), reason);
    }
}
