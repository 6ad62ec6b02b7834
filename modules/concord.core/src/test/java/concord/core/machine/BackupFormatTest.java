package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Value;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a backup file tells about itself.
class BackupFormatTest {

    private final StoreMachine machine = Samples.everything().machine;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void everyReaderFindsWhatWasWritten(boolean incomplete, @TempDir Path directory)
            throws IOException {
        var about =
                new BackupFormat.About(
                        Instant.EPOCH, "é", "n1", "1.0", 3, Instant.MAX, 2, incomplete);
        var bytes = new ByteArrayOutputStream();
        BackupFormat.Whole written =
                BackupFormat.write(machine.backupNow(), about, new BufferedOutputStream(bytes));
        byte[] file = bytes.toByteArray();

        assertEquals(file.length, written.bytes());
        assertEquals(written, BackupFormat.check(new ByteArrayInputStream(file)));
        try (FileChannel whole = FileChannel.open(Files.write(directory.resolve("whole"), file));
                FileChannel cut =
                        FileChannel.open(Files.write(directory.resolve("cut"), new byte[63]))) {
            assertEquals(
                    written.stateHash(),
                    HexFormat.of().formatHex(BackupFormat.readTrailer(whole), 0, 32));
            assertThrows(ConcordException.Damaged.class, () -> BackupFormat.readTrailer(cut));
        }
    }

    @Test
    void anImageDescribesItsState() {
        try (BackupImage image = machine.backupNow()) {
            assertEquals(machine.counts().revision(), image.revision());
            assertEquals(machine.counts().keys(), image.keys());
            assertEquals(machine.timeMillis(), image.timeMillis());
        }
    }

    /// Files store it, and operators compare it across releases.
    @Test
    void theStateHashIsThatOfEarlierReleases() throws IOException {
        assertEquals(
                "53973d6a1263d459d08845a4e94a4aca794a2c540f4b8ce675eaa4c6ba05cebf",
                Images.stateHash(machine));
    }

    @Test
    void aRefusalSaysWhatTheFileIs() throws IOException {
        byte[] file = Images.backup(machine);
        says("not a Concord backup", new byte[0]);
        says("not a Concord backup", Images.snapshot(machine));
        says("etcd snapshot", ByteBuffer.allocate(4_096).putInt(16, 0xEDDA0CED).array());
        says("cut short", Arrays.copyOf(file, file.length - 1));
        says("after the end", Arrays.copyOf(file, file.length + 1));
        says("format 9", ByteBuffer.wrap(file).put(16, (byte) 9).array());
    }

    private static void says(String what, byte[] file) {
        var damage =
                assertThrows(
                        ConcordException.Damaged.class,
                        () -> BackupFormat.check(new ByteArrayInputStream(file)));
        assertTrue(String.valueOf(damage.getMessage()).contains(what), damage::getMessage);
    }

    @Test
    void aSurveyAcceptsNumbersAndValuesUpToTheirLimits() throws IOException {
        long highest = 1L << 53;
        assertTrue(survey(highest, highest, 100) > 100);
        assertThrows(ConcordException.Damaged.class, () -> survey(highest + 1, 1, 100));
        assertThrows(ConcordException.Damaged.class, () -> survey(1, highest + 1, 100));
        assertThrows(ConcordException.ValueTooLarge.class, () -> survey(1, 1, 101));
    }

    private static long survey(long revision, long version, int valueBytes) throws IOException {
        FirstState state = new FirstState(Long.MAX_VALUE);
        state.add(new Entry(Key.of("key"), Value.raw(new byte[valueBytes]), 1, 1, version));
        byte[] file =
                Images.backup(
                        Images.loaded(
                                Driver.bytes(state.capture(revision)), StateBounds.released()));
        return BackupSurvey.heldBytes(() -> new ByteArrayInputStream(file), 100);
    }
}
