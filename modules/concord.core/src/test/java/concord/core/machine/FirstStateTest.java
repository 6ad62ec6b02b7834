package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Put;
import concord.core.Value;
import concord.core.command.Command;
import concord.core.spi.Image;
import concord.core.spi.Position;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FirstStateTest {

    private static final long START = Instant.parse("2100-01-01T00:00:00Z").toEpochMilli();

    private static BackupSurvey.File backup() throws IOException {
        Driver driver = new Driver();
        var asked = driver.machine.backup();
        driver.ride(
                List.of(
                        new Command.Write(Put.of("key", Value.of(1)).ttl(Duration.ofSeconds(5))),
                        new Command.GrantChosen(7, 9_000)));
        var file = new ByteArrayOutputStream();
        try (BackupImage image = asked.join()) {
            var about = new BackupFormat.About(Instant.EPOCH, "", "", "", 1, Instant.EPOCH, 1);
            BackupFormat.write(image, about, file);
        }
        return () -> new ByteArrayInputStream(file.toByteArray());
    }

    @Test
    void timeStandsStillUntilTheFirstEntry() throws IOException {
        FirstState state = new FirstState(1 << 20);
        state.load(backup());
        StoreMachine machine = new StoreMachine();
        try (Image image = state.capture(1)) {
            machine.restore(new ByteArrayInputStream(Driver.bytes(image)));
        }

        machine.apply(new Position(2, 3, START), List.of());
        machine.apply(new Position(2, 4, START + 4_999), List.of());
        assertEquals(118_337_760_000_000L, machine.counts().revision());
        assertEquals(1, machine.counts().keys());

        machine.apply(new Position(2, 5, START + 5_000), List.of());
        assertEquals(0, machine.counts().keys());
        assertEquals(START + 9_000, machine.lease(7).orElseThrow().expiresAt().toEpochMilli());
    }

    @Test
    void refusesMoreThanItsMemory() {
        Entry entry = new Entry(Key.of("key"), Value.of(1), 1, 1, 1);
        assertThrows(ConcordException.OpenFailed.class, () -> new FirstState(100).add(entry));
        assertThrows(ConcordException.OpenFailed.class, () -> new FirstState(100).load(backup()));
    }
}
