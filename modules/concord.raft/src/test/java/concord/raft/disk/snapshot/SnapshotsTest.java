package concord.raft.disk.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Condition;
import concord.core.Put;
import concord.core.Settings;
import concord.core.Value;
import concord.core.spi.Event;
import concord.raft.Durable;
import concord.raft.LogOwner;
import concord.raft.config.RaftSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Log size triggers snapshots, and the log that they cover is purged.
class SnapshotsTest {

    @TempDir Path directory;

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void theLogIsCutBehindASnapshotAndARestartHasEverything(LogOwner owner) {
        Durable member =
                new Durable(directory, owner)
                        .with(RaftSettings.SNAPSHOT_LOG_BYTES, 8L << 20)
                        .with(Settings.HISTORY_MAX_BYTES, 8L << 20);
        try (Concord concord = member.open()) {
            for (int round = 0; round < 12; round++) {
                Durable.fill(concord.store(), "key", 90, 100_000);
            }
            Durable.await(() -> !member.events(Event.SnapshotWritten.class).isEmpty());
            Durable.await(() -> !firstSegment(member).startsWith("log_0-"));
        }
        try (Concord concord = member.open()) {
            assertEquals(12 * 90, concord.status().revision());
            assertEquals(90, concord.status().keys());
            assertEquals(12, concord.store().get("key89").orElseThrow().version());
        }
    }

    /// The entry that triggers the snapshot is the last one for a while. The puts fail, so they
    /// fill the log but not the snapshot: a cluster member retains that much log for its followers.
    @ParameterizedTest
    @EnumSource
    void theLogIsCutWithoutAFurtherEntry(LogOwner owner) {
        Durable member =
                new Durable(directory, owner).with(RaftSettings.SNAPSHOT_LOG_BYTES, 48L << 20);
        Put failing = Put.of("absent", Value.raw(new byte[1 << 20])).when(Condition.PRESENT);
        try (Concord concord = member.open()) {
            for (int i = 0; i < 48; i++) {
                var _ = concord.store().put(failing);
            }
            Durable.await(() -> !member.events(Event.SnapshotWritten.class).isEmpty());
            Durable.await(() -> member.closedSegments().isEmpty());
        }
    }

    @Test
    void anUnfinishedSnapshotIsForgotten() throws IOException {
        Durable member = new Durable(directory);
        try (Concord concord = member.open()) {
            concord.store().put("key", Value.of(1));
        }
        Path unfinished = Files.writeString(member.snapshots().resolve("snapshot.1_1.tmp"), "half");
        try (Concord concord = member.open()) {
            assertTrue(concord.store().get("key").isPresent());
        }
        assertFalse(Files.exists(unfinished));
    }

    @Test
    void aSnapshotThatCannotBeWrittenCostsNothingButLog() throws IOException {
        Durable member = new Durable(directory).with(RaftSettings.SNAPSHOT_LOG_BYTES, 1L << 20);
        try (Concord concord = member.open()) {
            Path snapshots = member.snapshots();
            Files.delete(snapshots);
            Files.writeString(snapshots, "a file where the directory should be");
            Durable.fill(concord.store(), "key", 30, 100_000);
            Durable.await(() -> !member.events(Event.SnapshotFailed.class).isEmpty());
            concord.store().put("after", Value.of(1));
            Files.delete(snapshots);
            Files.createDirectory(snapshots);
        }
        try (Concord concord = member.open()) {
            assertEquals(31, concord.status().keys());
        }
    }

    private static String firstSegment(Durable member) {
        return Durable.list(member.log()).stream()
                .map(path -> path.getFileName().toString())
                .filter(name -> name.startsWith("log_"))
                .sorted(java.util.Comparator.comparingLong(SnapshotsTest::start))
                .findFirst()
                .orElseThrow();
    }

    private static long start(String segment) {
        return Long.parseLong(segment.replaceAll("log_(?:inprogress_)?(\\d+).*", "$1"));
    }
}
