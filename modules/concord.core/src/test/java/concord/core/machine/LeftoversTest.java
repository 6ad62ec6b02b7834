package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import concord.core.Amend;
import concord.core.Delete;
import concord.core.Key;
import concord.core.Mutation;
import concord.core.Put;
import concord.core.Query;
import concord.core.Touch;
import concord.core.Txn;
import concord.core.Value;
import concord.core.command.Command;
import concord.core.property.RandomCommands;
import concord.core.property.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The structures that no estimate of memory sees do not grow with the number of writes.
class LeftoversTest {

    private static final Key KEY = Key.of("key");

    private final State state = new State(StateBounds.released());

    private void apply(Command command) {
        state.interpreter.apply(command);
        state.writer.published(state.progress.revision());
    }

    @Test
    void aKeyThatKeepsItsDeadlineIsQueuedOnce() {
        Put put = Put.of(KEY, Value.of(0)).ttl(Duration.ofDays(1));
        Amend amend = new Amend(KEY, Optional.of(Value.of(1)), Optional.empty(), false);
        for (Mutation<?> write : List.of(put, amend, put, Touch.of(KEY, Duration.ofDays(1)))) {
            apply(new Command.Write(write));
        }

        assertNotNull(state.deadlines.pollDue(Long.MAX_VALUE));
        assertNull(state.deadlines.pollDue(Long.MAX_VALUE));
    }

    @Test
    void aKeyThatIsDeletedOrRolledBackLeavesNoChain() {
        Seeds.each(
                5,
                random -> {
                    RandomCommands commands = new RandomCommands(random, 30);
                    commands.list(60).forEach(this::apply);
                    apply(
                            new Command.Transact(
                                    Txn.of(Put.of(KEY, Value.raw(new byte[0])), Delete.of(KEY))));
                    apply(new Command.DeleteWhere(Query.all()));
                    apply(new Command.Tick(Long.MAX_VALUE));

                    assertFalse(state.entries.ascending(null).hasNext());
                    assertNull(state.entries.get(commands.keys.key()));
                });
    }
}
