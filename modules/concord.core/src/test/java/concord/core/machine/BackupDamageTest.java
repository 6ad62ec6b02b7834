package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.core.Put;
import concord.core.Value;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.property.Mutations;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A damaged backup is never restored.
class BackupDamageTest {

    private final Driver target = new Driver();

    @Test
    void everyFlippedBitAndEveryCutIsFoundAndChangesNothing() throws IOException {
        Driver source = new Driver();
        source.ride(new Command.Write(Put.of("a", Value.of(1))));
        target.ride(new Command.Write(Put.of("stays", Value.of(1))));
        byte[] file = Images.backup(source.machine);
        String before = Images.stateHash(target.machine);

        for (int bit = 0; bit < file.length * Byte.SIZE; bit++) {
            refused(Mutations.flipped(file, bit));
        }
        for (int length = 1; length < file.length; length++) {
            refused(Arrays.copyOf(file, length));
        }
        refused(Arrays.copyOf(file, file.length + 1));

        assertEquals(before, Images.stateHash(target.machine));
        assertEquals(1, target.machine.counts().revision());
    }

    private void refused(byte[] file) {
        assertThrows(
                ConcordException.Damaged.class,
                () -> BackupFormat.check(new ByteArrayInputStream(file)));
        List<Command> steps = Images.steps(file, file.length);
        target.ride(steps.subList(0, steps.size() - 1));
        var refusal = assertInstanceOf(Reply.Refused.class, target.ride(steps.getLast()));
        assertEquals(Reply.Reason.INVALID_REQUEST, refusal.reason());
        assertTrue(refusal.message().contains("nothing was changed"), refusal.message());
    }
}
