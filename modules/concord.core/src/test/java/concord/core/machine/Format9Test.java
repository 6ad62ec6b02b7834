package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import concord.core.Comparison;
import concord.core.Condition;
import concord.core.Delete;
import concord.core.Key;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Query;
import concord.core.Txn;
import concord.core.Value;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.engine.Position;
import concord.core.request.Ticket;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A command that format 8 decides differently needs format 9, and an older log replays as it did.
class Format9Test {

    private static final Predicate IS_EARLY =
            Predicate.field("", Comparison.LESS, Value.of("2030-01-01T10:00:00Z"));

    @Test
    void onlyACommandThatDependsOnTheNewRulesNeedsThem() {
        Delete timed = Delete.of("a").when(new Condition.Where(IS_EARLY.not()));
        for (Command command :
                List.of(
                        new Command.Write(timed),
                        new Command.DeleteWhere(Query.all().where(IS_EARLY)),
                        new Command.Transact(Txn.of().otherwise(Txn.of(timed))),
                        new Command.Transact(Txn.when("a", Condition.value(Value.of("PT1H")))),
                        new Command.Transact(Txn.of(Delete.of("a")), true))) {
            assertEquals(9, command.format(), command::toString);
            assertEquals(
                    9,
                    new Command.Numbered(new Ticket(1, 0, 1, false), new Command.Write(timed))
                            .format());
        }
        Put dated = Put.of("a", Value.of("2030-01-01T10:00:00Z"));
        assertEquals(0, new Command.Write(dated.when(Condition.value(Value.of("x")))).format());
        assertEquals(0, new Command.Transact(Txn.of(dated.when(Condition.ABSENT))).format());
    }

    @Test
    void anEntryOfFormat8OrdersTextAndSkipsNoRevision() {
        StoreMachine machine = new StoreMachine();
        long now = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();
        List<Command> commands =
                List.of(
                        new Command.Write(Put.of("later", Value.of("2030-01-01T10:00:00.250Z"))),
                        new Command.GrantAndPut(1_000, Put.of("locks/a/1", Value.of(1)).lease(1)),
                        new Command.DeleteWhere(Query.all().where(IS_EARLY)));

        List<Reply> replies = new LogEntry(new Position(1, 1, now), 8, commands).replay(machine);

        assertEquals(new Reply.Counted(1, 3), replies.getLast());
        assertNotNull(machine.get(Key.of("locks/a/1")));
    }
}
