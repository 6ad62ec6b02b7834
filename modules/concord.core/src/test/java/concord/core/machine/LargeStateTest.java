package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Amend;
import concord.core.DeleteRange;
import concord.core.Key;
import concord.core.Put;
import concord.core.Query;
import concord.core.Txn;
import concord.core.Value;
import concord.core.command.Command;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// A state beyond the first size of the hash table, the ring of revisions, the expiry queue and the
/// undo log.
class LargeStateTest {

    private static final int KEYS = 2_200;

    private static Key key(int number) {
        return Key.of("key" + (10_000 + number));
    }

    @Test
    void everyKeyAndRevisionIsKeptUntilItsEndAndThenNothingIsLeft() throws IOException {
        StoreMachine original = new StoreMachine();
        int floor = 100;
        for (int i = 1; i <= KEYS; i++) {
            Put put = Put.of(key(i), Value.of(i)).ttl(Duration.ofMillis(i));
            new LogEntry(i, 0, new Command.Write(put), new Command.Tick(floor)).ride(original);
        }
        for (StoreMachine machine :
                List.of(original, Images.loaded(Images.snapshot(original), original.bounds()))) {
            for (int i = floor + 1; i <= KEYS; i++) {
                List<Key> changed = new ArrayList<>();
                machine.changedKeys(i, changed::add);
                assertEquals(List.of(key(i)), changed);
                assertEquals(i, Objects.requireNonNull(machine.get(key(i))).modRevision());
            }
            assertEquals(KEYS - 900, keysAfter(machine, 900, new Command.Tick(0)));
            Amend fails = new Amend(key(0), Optional.empty(), Optional.empty(), false);
            assertEquals(
                    KEYS - 901,
                    keysAfter(
                            machine, 901, new Command.Transact(Txn.of(DeleteRange.all(), fails))));
            assertEquals(0, keysAfter(machine, 902, new Command.DeleteWhere(Query.all())));
            assertEquals(0, keysAfter(machine, 903, new Command.Tick(Long.MAX_VALUE)));
            assertEquals(0, machine.heldBytes(0));
            assertEquals(Long.MAX_VALUE, machine.nextDeadlineMillis());
        }
    }

    private static long keysAfter(StoreMachine machine, long time, Command command) {
        new LogEntry(KEYS + time, time, command).ride(machine);
        return machine.counts().keys();
    }
}
