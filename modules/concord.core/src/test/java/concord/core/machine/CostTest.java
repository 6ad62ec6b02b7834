package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Comparison;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Get;
import concord.core.Index;
import concord.core.Key;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Query;
import concord.core.Range;
import concord.core.Touch;
import concord.core.Txn;
import concord.core.Value;
import concord.core.command.Command;
import concord.core.command.Reply;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The units of work that commands are charged. They decide which command is refused, so other
/// numbers would need a new command format.
class CostTest {

    private static final Value DOCUMENT = Value.json("{\"n\":[1,2],\"t\":\"text\"}");
    private static final Predicate IS_TEXT = Predicate.equal("/t", Value.of("text"));
    private static final long LIMIT_OF_AN_EMPTY_STORE = 128L << 20;

    @Test
    void conditions() {
        assertEquals(
                List.of(16, 16, 16, 41, 27, 126, 714, 48),
                Stream.of(
                                Condition.ALWAYS,
                                Condition.PRESENT,
                                Condition.version(1),
                                Condition.value(Value.of(100)),
                                new Condition.Bytewise(Comparison.LESS, Value.of(100)),
                                new Condition.Where(IS_TEXT),
                                new Condition.Where(IS_TEXT.includingRaw()),
                                new Condition.UpTo(Optional.empty(), Condition.PRESENT))
                        .map(it -> cost(new Command.Transact(Txn.when("a", it))))
                        .toList());
    }

    @Test
    void ranges() {
        assertEquals(
                List.of(48, 48, 2, 0),
                Stream.of(
                                Txn.of(new CountedRange(Range.all().limit(1))),
                                Txn.of(DeleteRange.all()),
                                Txn.of(Delete.of("a"), Delete.of("b"), Range.all()),
                                Txn.of(Delete.of("a"), Get.of("b")))
                        .map(it -> cost(new Command.Transact(it)))
                        .toList());
    }

    /// The old version of a key is no candidate, since members reclaim it at different times.
    @Test
    void queries() {
        Command where = new Command.DeleteWhere(Query.all().where(IS_TEXT));
        assertEquals(
                List.of(66, 285, 204),
                List.of(
                        cost(new Command.DeleteWhere(Query.all().pattern("a+"))),
                        cost(where),
                        cost(where, Index.of("t", "/t"))));
    }

    @Test
    void furtherPassesOfIndexing() {
        Command put = new Command.Write(Put.of("a", DOCUMENT));
        Command touch = new Command.Write(Touch.of(Key.of("a"), Duration.ofDays(1)));
        Index outer = Index.of("outer", "/n");
        Index inner = Index.of("inner", "/n/0");
        assertEquals(
                List.of(0, 22, 22, 44),
                List.of(
                        cost(put, outer),
                        cost(put, outer, inner),
                        cost(touch, outer, inner),
                        cost(put, outer.includingRaw())));
    }

    @Test
    void aCommandBeyondTheLimitIsRefusedAndLeavesNoTrace() {
        Driver driver = new Driver();
        Predicate many = new Predicate.Or(Collections.nCopies(2_000, Predicate.exists("")));
        Put large = Put.of("a", Value.raw(new byte[100_000]));

        assertInstanceOf(
                Reply.Refused.class,
                driver.ride(
                        new Command.Transact(
                                Txn.of(large, large.when(new Condition.Where(many))))));
        assertEquals(new StoreMachine.Counts(0, 0, 0), driver.machine.counts());
    }

    @Test
    void aReadBeyondItsLimitIsRefused() {
        Driver driver = new Driver();
        driver.ride(new Command.Write(Put.of("a", Value.raw(new byte[8 << 20]))));
        Predicate many = new Predicate.Or(Collections.nCopies(500, Predicate.exists("")));
        try (View view = driver.machine.view(OptionalLong.empty())) {
            var refusal =
                    assertThrows(
                            ConcordException.InvalidRequest.class,
                            () -> view.page(Query.all().where(many)));
            assertTrue(refusal.toString().contains("too much computation"), refusal::toString);
        }
    }

    /// Searches for the least budget that suffices.
    private static int cost(Command command, Index... indexes) {
        int tooLittle = -1;
        for (int step = 1 << 10; step > 0; step /= 2) {
            State state = filled(indexes);
            state.budget.begin(0, 0);
            state.budget.spend(LIMIT_OF_AN_EMPTY_STORE - tooLittle - step);
            tooLittle += state.interpreter.apply(command) instanceof Reply.Refused ? step : 0;
        }
        return tooLittle + 1;
    }

    /// A state of the first format, which leaves the budget as it finds it.
    private static State filled(Index... indexes) {
        State state = new State(StateBounds.released());
        for (Index index : indexes) {
            state.interpreter.apply(new Command.CreateIndex(index));
        }
        state.expiry.expire();
        for (String key : List.of("a", "b", "c")) {
            state.interpreter.apply(new Command.Write(Put.of(key, DOCUMENT)));
        }
        state.interpreter.apply(new Command.Write(Put.of("c", Value.of(1))));
        return state;
    }
}
