package concord.core.machine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Delete;
import concord.core.Entry;
import concord.core.Index;
import concord.core.Key;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Query;
import concord.core.Txn;
import concord.core.Value;
import concord.core.command.Command;
import concord.core.command.Reply;
import concord.core.property.Seeds;
import concord.core.value.StoredValue;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// Predicates and indexes over raw values, which nothing has validated. [ModelTest] compares
/// indexes with scans over ordinary ones.
class RawJsonTest {

    private static final Key KEY = Key.of("k");
    private static final Value ONE = Value.of(1);
    private static final Predicate IS_ONE = Predicate.equal("/a", ONE);
    private static final Index INDEX = Index.of("a", "/a");

    private static StoredValue raw(String bytes) {
        return StoredValue.raw(bytes.getBytes(ISO_8859_1));
    }

    private static String with(String field) {
        return "{\"a\":1," + field + "}";
    }

    private static String nested(int depth) {
        return with("\"b\":" + "[".repeat(depth - 1) + "]".repeat(depth - 1));
    }

    /// This list and the next pin the command format, also against a new version of the parser.
    @Test
    void theseAreDocuments() throws IOException {
        for (String bytes :
                List.of(
                        " {\r\n\t\"\\u0061\" : 1.0 }\n",
                        nested(500),
                        with("\"a\":2"),
                        with("\"b\":" + "9".repeat(1_000)),
                        with("\"b\":1e" + "9".repeat(999)),
                        with("\"\\ud83d\\ude00\":\"\\ud83d\\ude00\\u0000\303\251\""),
                        with("\"" + "n".repeat(50_000) + "\":0"))) {
            assertEquals(1, matches(raw(bytes)), bytes);
            assertEquals(1, matches(raw(bytes).deflated(1)), bytes);
        }
    }

    @Test
    void theseAreNot() throws IOException {
        for (String bytes :
                List.of(
                        "",
                        " ",
                        "{\"a\":1",
                        "{\"a\":1}x",
                        "{\"a\":1}{}",
                        "{\"a\":1}\0",
                        "\357\273\277{\"a\":1}",
                        with(""),
                        nested(501),
                        nested(500_000),
                        with("\"b\":" + "9".repeat(1_001)),
                        with("\"b\":1e" + "9".repeat(1_000_000)),
                        with("\"b\":NaN"),
                        with("\"b\":01"),
                        with("\"b\":\"\377\""),
                        with("\"b\":\"\300\200\""),
                        with("\"b\":\"\355\240\200\""),
                        with("\"b\":\"\\ud83d\""),
                        with("\"\\ude00\":0"),
                        with("\"b\":\"\\u12\""),
                        with("\"b\":\"\n\""),
                        with("\"" + "n".repeat(50_001) + "\":0"))) {
            assertEquals(0, matches(raw(bytes)), bytes);
            assertEquals(0, matches(raw(bytes).deflated(1)), bytes);
        }
    }

    @Test
    void aDamagedDocumentHasOneMeaningEverywhere() {
        String whole = with("\"b\":[-1.5e3,true,{\"\\n\":\"\\ud83d\\ude00\303\251\"}],\"a\":[2]");
        Seeds.each(
                500,
                random -> {
                    StringBuilder bytes = new StringBuilder(whole);
                    int at = random.nextInt(whole.length());
                    int other =
                            random.nextBoolean()
                                    ? random.nextInt(256)
                                    : whole.charAt(random.nextInt(whole.length()));
                    bytes.replace(at, at + random.nextInt(4), Character.toString(other));
                    matches(raw(bytes.toString()));
                });
    }

    /// Counts by a scan, and requires the same of the indexes of the proposer, of a follower and of
    /// a member that loaded a snapshot.
    private static int matches(Value value) throws IOException {
        Query query = Query.all().where(IS_ONE.includingRaw());
        Command put = new Command.Write(Put.of(KEY, value));
        Driver scanning = new Driver();
        scanning.ride(put);
        int count = (int) ((Reply.Counted) scanning.ride(new Command.DeleteWhere(query))).count();

        List<Command> commands =
                List.of(
                        new Command.CreateIndex(INDEX.includingRaw().asUnique()),
                        new Command.CreateIndex(Index.of("whole", "").includingRaw()),
                        put,
                        new Command.DeleteWhere(Query.all().where(IS_ONE)));
        Driver proposer = new Driver();
        Driver follower = new Driver();
        assertEquals(proposer.ride(commands), follower.replay(commands));
        assertArrayEquals(proposer.image(), follower.image());
        for (Driver member : List.of(proposer, follower, Driver.restored(proposer.image()))) {
            try (View view = member.machine.view(OptionalLong.empty())) {
                assertEquals(Optional.of("a"), view.plan(query).index());
                List<Entry> found = view.page(query).entries();
                assertEquals(
                        Collections.nCopies(count, value),
                        found.stream().map(Entry::value).toList());
                assertEquals(found, Driver.all(view.cursor("a", ONE, ONE)));
            }
        }
        return count;
    }

    @Test
    void validationIsCharged() {
        Driver driver = new Driver();
        driver.ride(new Command.Write(Put.of(KEY, raw("x".repeat(1 << 20)))));

        assertInstanceOf(Reply.ToTransact.class, driver.ride(manyDeletes(IS_ONE)));
        assertInstanceOf(Reply.Refused.class, driver.ride(manyDeletes(IS_ONE.includingRaw())));
    }

    private static Command manyDeletes(Predicate predicate) {
        Delete delete = Delete.of(KEY).when(new Condition.Where(predicate));
        return new Command.Transact(Txn.of(Collections.nCopies(60, delete).toArray(Delete[]::new)));
    }

    @Test
    void postingsAreChargedOnlyForIndexesThatHaveThem() {
        Value value = raw("{\"a\": [1, 2]}");
        assertEquals(
                new PostingsEstimate(List.of(INDEX)).of(KEY, Value.json(value.bytes())),
                new PostingsEstimate(List.of(INDEX, INDEX.includingRaw())).of(KEY, value));
    }

    @Test
    void theChoiceIsOneForTheWholePredicate() {
        assertThrows(ConcordException.InvalidRequest.class, () -> IS_ONE.includingRaw().not());
        assertThrows(ConcordException.InvalidRequest.class, () -> IS_ONE.or(IS_ONE.includingRaw()));
    }
}
