package concord.core.backup;

import concord.core.Backup;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Settings;
import concord.core.machine.NewHistory;
import concord.core.machine.StoreMachine;
import concord.core.request.Context;
import concord.core.store.Calls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Implements `backup.restore-if-empty`: holds up the opening of a member until its store is
/// written, and meanwhile tries to restore the newest backup.
///
/// All members try, and the log admits one restore at a time. A member goes on with its own only if
/// the store is still unwritten, so it overwrites neither another's nor a write. Without a backup,
/// the empty store itself is restored, so that the decision to start empty takes part in the same
/// race.
public final class FirstRestore {

    private final LocalBackups backups;
    private final Calls calls;
    private final StoreMachine machine;
    private final Settings settings;
    private final System.Logger log;
    private final String cluster;
    private final Path directory;
    private final OpeningStep step;

    /// @param log is told of an empty start, and what the member waits for
    public FirstRestore(
            LocalBackups backups,
            Calls calls,
            StoreMachine machine,
            Settings settings,
            System.Logger log) {
        this.backups = backups;
        this.calls = calls;
        this.machine = machine;
        this.settings = settings;
        this.log = log;
        this.cluster = settings.get(Settings.CLUSTER_NAME);
        this.directory = settings.backupDirectory();
        this.step =
                new OpeningStep(
                        Settings.BACKUP_RESTORE_IF_EMPTY.name(),
                        () -> FirstHistory.isUnwritten(machine),
                        calls.engine(),
                        settings,
                        log);
    }

    /// Returns once the store is written.
    ///
    /// @throws ConcordException.OpenFailed if the backup cannot be restored
    public void run() {
        String subject = "the backups";
        try {
            step.repeat(() -> calls.awaitBarrier(Context.of(settings).reading(Consistency.STRONG)));
            if (!isEmpty()) {
                return;
            }
            Optional<String> name = newest();
            if (name.isEmpty()) {
                step.repeat(this::startEmpty);
                return;
            }
            subject = name.get();
            Path file = directory.resolve(subject);
            Backup backup = backups.verify(subject);
            backups.requirePast(backup);
            backups.requireRoom(file);
            step.repeat(() -> backups.send(file, backup, this::requireEmpty));
        } catch (ConcordException.OpenFailed e) {
            throw e;
        } catch (IOException | ConcordException e) {
            if (isEmpty()) {
                throw new ConcordException.OpenFailed(
                        "backup.restore-if-empty cannot use "
                                + subject
                                + " in "
                                + directory
                                + ": "
                                + (e instanceof IOException ? e.toString() : e.getMessage())
                                + ". Correct that, or move a damaged file away to restore the one before it",
                        e);
            }
        }
    }

    private boolean isEmpty() {
        return FirstHistory.isUnwritten(machine);
    }

    /// Goes by the time in the name, which a damaged file still has. Such a file may be this
    /// cluster's. A backup of an unwritten store is the last choice.
    private Optional<String> newest() throws IOException {
        // A directory that was chosen and is missing may be a volume that is not mounted.
        boolean mayBeMissing = !settings.isSet(Settings.BACKUP_DIR) && Files.notExists(directory);
        if (!Files.isDirectory(directory) && !mayBeMissing) {
            throw new NotDirectoryException(directory.toString());
        }
        List<Backup> all =
                backups.list().stream()
                        .filter(it -> it.problem().isPresent() || it.cluster().equals(cluster))
                        .toList();
        return all.stream()
                .max(
                        Comparator.comparing((Backup it) -> mayHaveData(it, all))
                                .thenComparing(Backup::name))
                .map(Backup::name);
    }

    /// A store that has started empty in a new history has a revision without having been written.
    /// One whose keys were deleted on purpose is still in the history of its earlier backups.
    private static boolean mayHaveData(Backup backup, List<Backup> all) {
        if (backup.problem().isPresent() || backup.keys() > 0) {
            return true;
        }
        return backup.revision() > 0
                && all.stream()
                        .filter(it -> it.keys() > 0 && it.name().compareTo(backup.name()) < 0)
                        .max(Comparator.comparing(Backup::name))
                        .filter(it ->
                                NewHistory.isAnother(
                                        backup.revision(),
                                        it.revision(),
                                        it.logTime().toEpochMilli()))
                        .isEmpty();
    }

    private void startEmpty() throws IOException {
        byte[] blank = backups.bytes();
        new Restoration(calls, blank.length)
                .run(new ByteArrayInputStream(blank), this::requireEmpty);
        log.log(
                Level.INFO,
                "There is no backup of cluster "
                        + cluster
                        + " in "
                        + directory
                        + ", so the store starts empty.");
    }

    private OptionalLong requireEmpty() {
        long revision = machine.counts().revision();
        if (!isEmpty()) {
            throw new ConcordException.ConditionFailed("another member was first");
        }
        return OptionalLong.of(revision);
    }
}
