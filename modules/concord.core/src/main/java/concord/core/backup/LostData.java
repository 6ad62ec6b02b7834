package concord.core.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import concord.core.Backup;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Settings;
import concord.core.command.Command;
import concord.core.machine.FirstLock;
import concord.core.machine.Gap;
import concord.core.machine.StoreMachine;
import concord.core.request.Attribute;
import concord.core.request.Context;
import concord.core.store.Calls;
import java.util.List;

/// Notices backups with data that the store has lost, as after a start with the wrong `data.dir`.
/// Backups of such a store would displace them.
///
/// Revisions never go back, so a backup that is ahead of the store proves a loss. New writes soon
/// overtake it, so an attribute keeps its name for every later leader. A restore replaces the
/// attributes, and with them the finding. A store that began with a [FirstHistory] is ahead of all
/// backups at once, so there a backup from below that history proves the loss. So does one from the
/// revisions that the store has skipped at its [FirstLock]. Not thread-safe.
final class LostData {

    private static final String ATTRIBUTE = "backup/ahead";

    /// Only a new history takes the oldest revision of an unwritten store this far at once.
    private static final long RESTORED_REVISION = 1_000_000_000;

    private final LocalBackups backups;
    private final Calls calls;
    private final StoreMachine machine;
    private final Settings settings;

    /// The finding of an unwritten store. An attribute would give it a revision, and
    /// `backup.restore-if-empty` would no longer restore it.
    private String unsaved = "";

    LostData(LocalBackups backups, Calls calls, StoreMachine machine, Settings settings) {
        this.backups = backups;
        this.calls = calls;
        this.machine = machine;
        this.settings = settings;
    }

    boolean isUnwritten() {
        return FirstHistory.isUnwritten(machine);
    }

    private long revision() {
        return machine.counts().revision();
    }

    /// @throws ConcordException.ConditionFailed if the directory has such a backup
    void requireNone() {
        List<Backup> withData = backups.own().stream().filter(it -> it.keys() > 0).toList();
        // A survivor's backup may be ahead by writes that were never committed.
        withData.stream()
                .filter(it -> it.warning().isEmpty() || isUnwritten())
                .findFirst()
                .filter(this::isAhead)
                .ifPresent(it -> remember(it.name()));

        save();
        String last = unsaved.isEmpty() ? saved() : unsaved;
        long first = FirstHistory.revision(machine);
        Gap skipped = FirstLock.gap(machine.attributes());
        for (Backup backup : withData) {
            if (backup.name().compareTo(last) <= 0
                    || backup.revision() < first
                    || skipped.contains(backup.revision())) {
                throw new ConcordException.ConditionFailed(
                        backup.name()
                                + " in "
                                + settings.backupDirectory()
                                + " has data that this store lacks: the store started empty or from"
                                + " an older copy. No scheduled backup is taken or deleted, so that"
                                + " this data is not displaced. Check data.dir, or restore that"
                                + " backup. To go on without the data, move that backup and the"
                                + " older ones away");
            }
        }
    }

    private boolean isAhead(Backup backup) {
        if (backup.revision() <= revision()) {
            return false;
        }
        calls.awaitBarrier(Context.of(settings).reading(Consistency.STRONG));
        return backup.revision() > revision();
    }

    /// Saves the finding of an unwritten store once it has been written.
    void save() {
        if (!unsaved.isEmpty() && !isUnwritten()) {
            if (machine.oldestRevision() < RESTORED_REVISION) {
                remember(unsaved);
            }
            unsaved = "";
        }
    }

    private String saved() {
        return new String(machine.attributes().get(ATTRIBUTE).value().bytes(), UTF_8);
    }

    private void remember(String name) {
        if (isUnwritten()) {
            unsaved = name;
        } else if (!name.equals(saved())) {
            Attribute next = machine.attributes().get(ATTRIBUTE).next(name.getBytes(UTF_8), false);
            calls.write(
                    new Command.SetAttribute(ATTRIBUTE, next),
                    reply -> reply,
                    Context.of(settings).timeout());
        }
    }
}
