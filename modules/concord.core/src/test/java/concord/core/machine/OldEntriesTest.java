package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import concord.core.Condition;
import concord.core.Delete;
import concord.core.Index;
import concord.core.Key;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Query;
import concord.core.Value;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.value.StoredValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Entries that 0.1.0 accepted are applied as they were meant, also those that stopped it.
class OldEntriesTest {

    private static final Key KEY = Key.of("k".repeat(1_000));

    private final Driver driver = new Driver();

    OldEntriesTest() {
        driver.format = 5;
    }

    private static Command put(Key key, Value value) {
        return new Command.Write(Put.of(key, value));
    }

    private static Value numbers(int from, int count) {
        return Value.json(
                IntStream.range(from, from + count)
                        .mapToObj(Integer::toString)
                        .collect(Collectors.joining(",", "[", "]")));
    }

    @Test
    void aPatternThatIsTooLargeForAnyOrdinaryStack() {
        driver.replay(
                List.of(
                        put(Key.of("box"), Value.of(1)),
                        put(Key.of("bag"), Value.of(1)),
                        new Command.DeleteWhere(Query.all().pattern("((\\w?){100}){1000}x"))));

        assertNull(driver.machine.get(Key.of("box")));
        assertNotNull(driver.machine.get(Key.of("bag")));
    }

    @Test
    void aPredicateBeyondTheLimitOfARequest() {
        Value large = numbers(0, 100_000);
        Query query = Query.all().where(Predicate.equal("", large));
        driver.replay(List.of(put(KEY, large), new Command.DeleteWhere(query)));

        assertNull(driver.machine.get(KEY));
    }

    @Test
    void aConditionBeyondTheLimitOfWork() {
        Predicate many = new Predicate.Or(Collections.nCopies(2_000, Predicate.exists("/0")));
        Command delete = new Command.Write(Delete.of(KEY).when(new Condition.Where(many)));
        driver.ride(put(KEY, numbers(0, 30_000)));
        Driver newer = new Driver();
        newer.ride(put(KEY, numbers(0, 30_000)));

        assertInstanceOf(Reply.ToWrite.class, driver.ride(delete));
        assertInstanceOf(Reply.Refused.class, newer.ride(delete));
    }

    @Test
    void aDocumentWithTooManyValuesStaysUnique() throws IOException {
        driver.ride(new Command.CreateIndex(Index.of("all", "").asUnique()));
        assertInstanceOf(Reply.ToWrite.class, driver.ride(put(KEY, numbers(0, 10_000))));

        for (Driver member : List.of(Driver.restored(driver.image()), driver)) {
            member.format = 6;
            assertInstanceOf(Reply.Refused.class, member.ride(put(Key.of("a"), Value.of(9_999))));
            assertInstanceOf(Reply.Refused.class, member.ride(put(KEY, numbers(1, 10_000))));
            member.ride(new Command.Write(Delete.of(KEY)));
            member.ride(new Command.Tick(Long.MAX_VALUE));
            member.ride(new Command.Tick(Long.MAX_VALUE));
            assertEquals(SecondaryIndex.OWN_BYTES, member.machine.heldBytes(0));
        }
    }

    @Test
    void aValueThatIsMarkedAsJsonAndIsNot() throws IOException {
        Value broken = StoredValue.json("{\"a\":[1,".getBytes(StandardCharsets.UTF_8));
        driver.replay(
                List.of(
                        new Command.CreateIndex(Index.of("a", "/a")),
                        put(KEY, broken),
                        new Command.Write(Delete.of(KEY).when(Condition.value(Value.of(1)))),
                        new Command.DeleteWhere(Query.all().where(Predicate.exists("/b")))));

        assertNotNull(driver.machine.get(KEY));
        assertArrayEquals(driver.image(), Driver.restored(driver.image()).image());
    }
}
