package concord.raft.autopilot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Value;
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
    void notForAClusterThatLacksItsCommits() throws IOException {
        try (Fleet fleet = new Fleet(directory).set("cluster.bootstrap-expect", "1")) {
            fleet.start("a").stop("a");
            Path copy = Directories.copy(fleet.directory("a"), directory.resolve("copy"));
            fleet.start("a");
            for (int i = 0; i < 100; i++) {
                fleet.get("a").store().put("key", Value.of(i));
            }
            fleet.stop("a");
            Path later = Directories.copy(fleet.directory("a"), fleet.directory("b"));
            Directories.putBack(copy, fleet.directory("a"));
            fleet.start("a").set("cluster.open-timeout", "2s");
            Files.delete(later.resolve("format"));
            assertThrows(CompletionException.class, () -> fleet.start("b"));
            assertFalse(Files.exists(later.resolve("aside")));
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
            fleet.set("cluster.open-timeout", "1s").awaitRest(1);
            for (int i = 0; i < 20; i++) {
                fleet.get("b").store().put("key", Value.of(i));
            }
            for (Path file : Directories.files(fork)) {
                if (file.toString().matches("format|cluster|identity|.*raft-meta(.conf)?")) {
                    Directories.putBack(fork, data);
                    Files.writeString(data.resolve(file), "garbled");
                    assertFails(fleet, RepairAdvice.ONLY_COPY);
                    assertFalse(Files.exists(data.resolve("aside")), file::toString);
                }
            }
        }
    }

    private static void assertFails(Fleet fleet, String why) {
        String reason = assertThrows(CompletionException.class, () -> fleet.start("a")).toString();
        assertTrue(reason.contains(why), reason);
    }
}
