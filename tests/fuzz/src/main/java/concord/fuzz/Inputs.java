package concord.fuzz;

import concord.core.Amend;
import concord.core.Comparison;
import concord.core.Condition;
import concord.core.CountedRange;
import concord.core.Delete;
import concord.core.DeleteRange;
import concord.core.Get;
import concord.core.Key;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Query;
import concord.core.Range;
import concord.core.Touch;
import concord.core.Txn;
import concord.core.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;

/// Material for the seeds of several targets.
public final class Inputs {

    public static final Value DOCUMENT =
            Value.json(
                    """
                    {"name":"é\\n\\u0000😀","age":-1.50e2,"tags":["a",7,{"b":null},[true]],"on":false}
                    """);

    public static final Query QUERY =
            Query.withPrefix("u")
                    .suffix("1")
                    .pattern("^(?i:u+|[a-c\\]]{2,3})\\/\\pN*\\Q.(\\E?")
                    .where(
                            Predicate.field("/age", Comparison.LESS, Value.of(3))
                                    .and(Predicate.contains("/tags", Value.of("a")))
                                    .or(Predicate.in("/tags/2", List.of(DOCUMENT)).not())
                                    .or(Predicate.startsWith("/name", "é"))
                                    .or(Predicate.exists("/~0")));

    private Inputs() {}

    /// Transactions with every operation and condition.
    public static List<Txn> transactions() {
        Key key = Key.of("u/1");
        Range range = Range.prefix("u");
        return List.of(
                Txn.when(key, Condition.value(DOCUMENT))
                        .and(key, new Condition.Where(QUERY.where().orElseThrow()))
                        .then(Put.of("u/2", DOCUMENT).ttl(Duration.ofSeconds(9)), Get.of(key))
                        .otherwise(Delete.of(key), range.limit(2).reversed())
                        .once("once"),
                Txn.when(
                                key,
                                new Condition.UpTo(
                                        range.to(),
                                        new Condition.Bytewise(Comparison.LESS, DOCUMENT)))
                        .and(
                                key,
                                new Condition.Numbered(
                                        Condition.Target.VERSION, Comparison.EQUAL, 1))
                        .otherwise(
                                Txn.of(
                                        Put.of(key, Value.raw(new byte[] {1})),
                                        new Amend(
                                                key,
                                                Optional.of(DOCUMENT),
                                                Optional.empty(),
                                                true)),
                                Touch.of(key, Duration.ofSeconds(1)),
                                new CountedRange(range.at(1)),
                                DeleteRange.of(Range.prefix("v")).returningPrevious()));
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static byte[] gzip(byte[] bytes) throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            out.write(bytes);
        }
        return packed.toByteArray();
    }

    /// An input whose first byte chooses among the ways of a target.
    public static byte[] chosen(int way, byte[] rest) {
        byte[] input = new byte[1 + rest.length];
        input[0] = (byte) way;
        System.arraycopy(rest, 0, input, 1, rest.length);
        return input;
    }

    public static int way(byte[] input, int ways) {
        return input.length == 0 ? 0 : Math.floorMod(input[0], ways);
    }

    public static byte[] rest(byte[] input) {
        return Arrays.copyOfRange(input, Math.min(1, input.length), input.length);
    }
}
