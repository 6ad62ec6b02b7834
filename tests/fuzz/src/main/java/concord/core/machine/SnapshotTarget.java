package concord.core.machine;

import concord.core.ConcordException;
import concord.core.snapshot.FrameInput;
import concord.core.snapshot.FrameOutput;
import concord.fuzz.Inputs;
import concord.fuzz.Target;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Snapshots, as they are and with correct checksums. One that loads gives a sound state.
public final class SnapshotTarget implements Target {

    private static final byte[] MAGIC = Inputs.utf8("CONCORD\n");

    @Override
    public List<byte[]> seeds() throws IOException {
        List<byte[]> seeds = new ArrayList<>();
        for (int commands : new int[] {1, 6, 17, Exercise.COMMANDS.size()}) {
            byte[] snapshot = Exercise.after(commands).snapshot();
            seeds.add(Inputs.chosen(0, snapshot));
            seeds.add(Inputs.chosen(1, content(snapshot)));
        }
        return seeds;
    }

    /// A snapshot without its magic string and frames.
    static byte[] content(byte[] snapshot) throws IOException {
        return new FrameInput(new ByteArrayInputStream(snapshot, MAGIC.length, snapshot.length))
                .readAllBytes();
    }

    /// The inverse of [#content].
    static byte[] framed(byte[] content) throws IOException {
        var snapshot = new ByteArrayOutputStream();
        snapshot.write(MAGIC);
        FrameOutput frames = new FrameOutput(snapshot);
        frames.write(content);
        frames.finish();
        return snapshot.toByteArray();
    }

    @Override
    public void accept(byte[] input) throws IOException {
        Exercise exercise = new Exercise();
        try {
            byte[] bytes = Inputs.rest(input);
            exercise.restore(Inputs.way(input, 8) == 0 ? bytes : framed(bytes));
        } catch (ConcordException.Damaged refused) {
            return;
        }
        exercise.requireSound();
    }
}
