package concord.core.machine;

import concord.core.ConcordException;
import concord.core.Value;
import concord.core.command.Command;
import concord.core.command.RestoreCommand;
import concord.core.value.Sha256;
import concord.fuzz.Inputs;
import concord.fuzz.Target;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Backups, as they are and with correct checksums. After a restore of one that passes the check
/// before it, every command can be applied.
public final class BackupTarget implements Target {

    private static final int HASH_BYTES = 32;

    private static final BackupFormat.About ABOUT =
            new BackupFormat.About(Instant.EPOCH, "c", "n1", "1", 1, Instant.EPOCH, 1);

    /// What precedes the image in a file.
    private byte[] header = {};

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (int commands : new int[] {1, 6, Exercise.COMMANDS.size()}) {
            Exercise exercise = Exercise.after(commands);
            CompletableFuture<BackupImage> asked = exercise.machine.backup();
            exercise.apply(new Command.Tick(0));
            var file = new ByteArrayOutputStream();
            var snapshot = new ByteArrayOutputStream();
            try (BackupImage image = asked.join()) {
                BackupFormat.write(image, ABOUT, file);
                image.writeTo(snapshot);
            }
            header =
                    Arrays.copyOf(
                            file.toByteArray(), file.size() - snapshot.size() - 2 * HASH_BYTES);
            seeds.add(Inputs.chosen(0, file.toByteArray()));
            seeds.add(Inputs.chosen(1, SnapshotTarget.content(snapshot.toByteArray())));
        }
        return seeds;
    }

    private byte[] file(byte[] content) throws IOException {
        var file = new ByteArrayOutputStream();
        file.write(header);
        file.write(SnapshotTarget.framed(content));
        file.write(new byte[HASH_BYTES]);
        file.write(Sha256.of(file.toByteArray()));
        return file.toByteArray();
    }

    @Override
    public void accept(byte[] input) throws IOException {
        byte[] file = Inputs.way(input, 8) == 0 ? Inputs.rest(input) : file(Inputs.rest(input));
        try {
            var _ = BackupFormat.check(new ByteArrayInputStream(file));
            var _ = BackupSurvey.heldBytes(() -> new ByteArrayInputStream(file), 1 << 20);
        } catch (ConcordException.Damaged | ConcordException.ValueTooLarge refused) {
            return;
        }
        Exercise exercise = Exercise.after(1);
        exercise.apply(new RestoreCommand.Begin(9, file.length));
        exercise.apply(new RestoreCommand.Append(9, 0, Value.raw(file)));
        exercise.apply(new RestoreCommand.Commit(9));
        Exercise.COMMANDS.forEach(exercise::apply);
        exercise.requireSound();
    }
}
