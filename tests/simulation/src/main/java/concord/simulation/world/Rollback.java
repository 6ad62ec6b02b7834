package concord.simulation.world;

import concord.core.Backup;
import concord.core.Concord;
import concord.core.Entry;
import concord.core.Restored;
import concord.core.model.Keys;
import concord.simulation.RareState;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.function.Consumer;

/// Takes a backup, and later restores it into the running store, at any member.
record Rollback(World world) {

    void run() {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        later(member -> {
            Backup backup = member.backups().create(file);
            later(other -> restore(other, backup, file.toByteArray()));
        });
    }

    private void later(Consumer<Concord> call) {
        World.sleep(3_000 + world.dice.below(6_000));
        if (World.now() < World.FAULTS_END) {
            world.call("a step of a restore", call);
        }
    }

    /// A backup without a majority may have entries that were never committed.
    private void restore(Concord member, Backup backup, byte[] file) {
        world.era.clients.restores();

        Restored restored = member.backups().restore(new ByteArrayInputStream(file));
        world.timeline.reach(RareState.RESTORED_WHILE_RUNNING);
        var revisions = world.era.replay.revisions();
        var expected = revisions.at(backup.revision()).map(Rollback::content);
        var real = revisions.at(restored.revision()).map(Rollback::content);
        if (backup.warning().isEmpty() && real.isPresent() && !real.equals(expected)) {
            world.timeline.fail("a restore gives " + real + ", but the backup had " + expected);
        }
    }

    /// A restore moves the ends of TTLs.
    private static List<Entry> content(Keys keys) {
        return keys.entries().values().stream()
                .map(it ->
                        new Entry(
                                it.key(),
                                it.value(),
                                it.createRevision(),
                                it.modRevision(),
                                it.version()))
                .toList();
    }
}
