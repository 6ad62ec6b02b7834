package concord.raft.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Backup;
import concord.core.Backups;
import concord.core.ClusterSettings;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Setting;
import concord.core.Settings;
import concord.core.Value;
import concord.core.spi.Event;
import concord.raft.Durable;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import concord.testkit.TestCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Scheduled backups neither fill the disk nor displace the backups of lost data.
class ScheduledBackupsTest {

    /// Without the upper bound, so that it can exceed the free space of any disk.
    private static final Setting<Long> ANY_RESERVE =
            Setting.size("limits.disk-reserve", 1, 1, Long.MAX_VALUE, "");

    @TempDir Path directory;

    private Durable member(String name) {
        return new Durable(directory.resolve(name))
                .with(Settings.BACKUP_DIR, directory.resolve("backups"));
    }

    private Durable scheduled(String name) {
        return member(name)
                .with(Settings.BACKUP_INTERVAL, Duration.ofMillis(1))
                .with(Settings.BACKUP_KEEP_COUNT, 1)
                .with(Settings.BACKUP_KEEP_DAYS, 0);
    }

    private List<Backup> twoGoodBackups() {
        try (Concord concord = member("good").open()) {
            concord.store().put("key", Value.of("good"));
            concord.backups().create();
            concord.backups().create();
            return concord.backups().list();
        }
    }

    private static void assertFails(Durable member, String reason) {
        Durable.await(() ->
                !member.events(Event.BackupFailed.class).isEmpty()
                        || !member.events(Event.BackupMade.class).isEmpty());
        assertEquals(List.of(), member.events(Event.BackupMade.class));
        String said = member.events(Event.BackupFailed.class).toString();
        assertTrue(said.contains(reason), said);
    }

    private void assertBacksUp(String name) {
        Durable member = scheduled(name);
        try (Concord _ = member.open()) {
            Durable.await(() -> !member.events(Event.BackupMade.class).isEmpty());
        }
    }

    @Test
    void retentionRunsAlthoughNoBackupFits() {
        List<Backup> good = twoGoodBackups();
        Durable full = scheduled("good").with(ANY_RESERVE, 1L << 60);
        try (Concord concord = full.open()) {
            assertFails(full, "limits.disk-reserve");
            assertEquals(good.subList(0, 1), concord.backups().list());
        }
    }

    /// Gives a backup the name that it would have from a member without a majority.
    private void markIncomplete(Backup backup) throws IOException {
        Path file = directory.resolve("backups").resolve(backup.name());
        Files.move(file, file.resolveSibling(backup.name().replace(".", "_incomplete.")));
    }

    @Test
    void anIncompleteBackupDoesNotPostponeTheSchedule() throws IOException {
        for (Backup backup : twoGoodBackups()) {
            markIncomplete(backup);
        }
        Durable daily = member("good").with(Settings.BACKUP_INTERVAL, Duration.ofDays(1));
        try (Concord _ = daily.open()) {
            Durable.await(() -> !daily.events(Event.BackupMade.class).isEmpty());
        }
    }

    @Test
    void anIncompleteBackupDisplacesNoCompleteOne() throws IOException {
        Backup complete = twoGoodBackups().getLast();
        try (Concord concord =
                scheduled("good").with(Settings.BACKUP_INTERVAL, Duration.ZERO).open()) {
            Backups backups = concord.backups();
            backups.create();
            for (Backup later : backups.list().subList(0, 2)) {
                markIncomplete(later);
            }
            Backup newest = backups.list().getFirst();
            backups.cleanup();
            assertEquals(List.of(newest, complete), backups.list());
        }
    }

    @Test
    @Tag("long")
    void aFollowerDeletesItsOwnOldBackups() {
        try (TestCluster cluster =
                TestCluster.of(2)
                        .electionTimeout(Duration.ofSeconds(1))
                        .set("backup.interval", "1s")
                        .set("backup.keep-count", "1")
                        .set("backup.keep-days", "0")
                        .start(directory)) {
            Concord leader = cluster.awaitLeader();
            leader.store().put("key", Value.of(1));
            Backups follower =
                    cluster.member(leader.status().node().equals("n1") ? "n2" : "n1").backups();
            Backup older = follower.create();
            follower.create();
            Await.until("the retention", () -> follower.list().size() == 1);
            assertTrue(follower.list().getFirst().createdAt().isAfter(older.createdAt()));
        }
    }

    @Test
    void aMemberThatLeavesRefusesBackupsInItsDataDirectory() {
        Durable leaving =
                withAutopilot(scheduled("data")).with(ClusterSettings.LEAVE_ON_STOP, true);
        leaving.open().close();

        Durable inside = leaving.with(Settings.BACKUP_DIR, directory.resolve("data/kept"));
        String said = assertThrows(ConcordException.OpenFailed.class, inside::open).toString();
        assertTrue(said.contains("set backup.dir to storage that outlives it"), said);
    }

    @Test
    @Tag("long")
    void aFollowerStepsInForALeaderWithoutASchedule() {
        try (TestCluster cluster =
                TestCluster.of(2)
                        .electionTimeout(Duration.ofSeconds(1))
                        .set("n2", "backup.interval", "1s")
                        .start(directory)) {
            cluster.awaitLeader().cluster().transfer("n1");
            cluster.member("n1").store().put("key", Value.of(1));

            Backups backups = cluster.member("n2").backups();
            Await.until("two backups", () -> backups.list().size() >= 2);
        }
    }

    /// In memory, where no engine refuses the log entry of a backup.
    @Test
    void noBackupFileTakesTheReserve() {
        Settings settings =
                Settings.builder()
                        .set(Settings.DATA_DIR, directory)
                        .set(ANY_RESERVE, 1L << 60)
                        .build();
        try (Concord concord = Concord.inMemory(settings)) {
            Backups backups = concord.backups();
            for (Executable write :
                    List.<Executable>of(
                            backups::create,
                            backups::download,
                            () -> backups.restore(new ByteArrayInputStream(new byte[1])))) {
                String said = assertThrows(ConcordException.Unavailable.class, write).toString();
                assertTrue(said.contains("limits.disk-reserve"), said);
            }
            assertEquals(List.of(), Durable.list(settings.backupDirectory()));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStoreThatStartedEmptyWaitsForARestoreOrForTheBackupsToGo(boolean restores)
            throws IOException {
        List<Backup> good = twoGoodBackups();
        try (Concord concord = scheduled("empty").open()) {
            Durable.fill(concord.store(), "overtakes the revision of the backups", 5, 10);
        }
        Durable restarted = scheduled("empty");
        try (Concord concord = restarted.open()) {
            assertFails(restarted, good.getFirst().name());
            assertEquals(good, concord.backups().list());
            if (restores) {
                concord.backups().restore(good.getFirst().name());
            } else {
                Files.move(directory.resolve("backups"), directory.resolve("aside"));
            }
        }
        assertBacksUp("empty");
    }

    private static Durable withAutopilot(Durable member) {
        int port = FreePorts.find(1).getFirst();
        return member.with(ClusterSettings.AUTOPILOT, true)
                .with(ClusterSettings.BOOTSTRAP_EXPECT, 1)
                .with(ClusterSettings.PORT, port)
                .with(Settings.NODE_ID, "a")
                .with(ClusterSettings.MEMBERS, "a@127.0.0.1:" + port);
    }

    @Test
    @Tag("long")
    void soDoesAStoreThatTheAutopilotHasStartedAboveTheBackups() {
        List<Backup> good = twoGoodBackups();
        Durable formed = withAutopilot(scheduled("empty"));
        try (Concord concord = formed.open()) {
            assertTrue(concord.store().put("new", 1).revision() > good.getFirst().revision());
            assertFails(formed, good.getFirst().name());

            concord.backups().restore(good.getFirst().name());
        }
        Durable restored = withAutopilot(scheduled("empty"));
        try (Concord _ = restored.open()) {
            Durable.await(() -> !restored.events(Event.BackupMade.class).isEmpty());
        }
    }

    @Test
    @Tag("long")
    void theStartOfTheAutopilotIsNoWriteThatPreventsARestore() {
        twoGoodBackups();
        Durable formed = withAutopilot(member("empty"));
        formed.open().close();
        try (Concord next = formed.with(Settings.BACKUP_RESTORE_IF_EMPTY, true).open()) {
            assertTrue(next.store().get("key").isPresent());
        }
    }

    @Test
    void anOlderStateDoesNotDisplaceTheBackupOfALaterOne() {
        try (Concord older = member("older").open();
                Concord later = member("later").open()) {
            older.store().put("key", Value.of(1));
            Durable.fill(later.store(), "key", 5, 10);
            later.backups().create();
        }
        Durable older = scheduled("older");
        try (Concord _ = older.open()) {
            assertFails(older, "has data that this store lacks");
        }
        assertBacksUp("later");
    }

    @Test
    void restoreIfEmptyPassesOverTheBackupOfAnUnwrittenStore() {
        twoGoodBackups();
        Durable unwritten = scheduled("empty");
        try (Concord empty = unwritten.open()) {
            assertFails(unwritten, "has data that this store lacks");
            empty.backups().create();
        }
        try (Concord next = member("empty").with(Settings.BACKUP_RESTORE_IF_EMPTY, true).open()) {
            assertTrue(next.store().get("key").isPresent());
        }
    }

    @Test
    void aStartDeletesTheFileOfAKilledBackup() throws IOException {
        Path backups = Files.createDirectory(directory.resolve("backups"));
        Files.createFile(backups.resolve("concord_backup_20200101T000000Z.backup.tmp"));
        new Durable(directory).open().close();
        assertEquals(List.of(), Durable.list(backups));
    }
}
