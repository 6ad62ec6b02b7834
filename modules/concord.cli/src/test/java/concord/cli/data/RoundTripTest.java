package concord.cli.data;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Comparison;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Predicate;
import concord.core.Query;
import concord.core.Value;
import concord.json.EntryJson;
import concord.json.JsonOutput;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Random values survive being written as JSON and read back, where the product does both. It only
/// reads transactions, and only writes their results.
class RoundTripTest {

    private static final int ROUNDS = 1_000;
    private static final long SEED = Long.getLong("seed", 1);
    private static final List<Comparison> COMPARISONS = List.of(Comparison.values());
    private static final int[] CHARACTERS = "a/\"\\\n\0 é€😀\u2028".codePoints().toArray();

    private final Random random = new Random(SEED);

    @Test
    void anExportedEntryIsImported() throws Exception {
        var options = new ImportedLine.Options(Optional.empty(), false, false);
        for (int i = 0; i < ROUNDS; i++) {
            Entry entry = entry();
            var out = new ByteArrayOutputStream();

            JsonOutput.write(out, json -> EntryJson.kept(json, entry, true, true));

            var expected =
                    new ImportedLine(
                            ImportForm.CONCORD,
                            entry.key(),
                            entry.value(),
                            entry.expiresAt(),
                            Optional.empty(),
                            entry.lease().isPresent(),
                            List.of());
            assertEquals(
                    List.of(expected),
                    ImportedLine.parse(out.toByteArray(), options, new ImportSurvey()),
                    "seed " + SEED);
        }
    }

    @Test
    void aQueryIsParsedAsItWasWritten() {
        for (int i = 0; i < ROUNDS; i++) {
            Query query = query();
            assertEquals(query, Query.parse(query.toJson()), "seed " + SEED);
        }
    }

    private Query query() {
        Optional<Key> after = perhaps(() -> Key.of(text()));
        return new Query(
                perhaps(this::text),
                perhaps(this::text),
                perhaps(this::text),
                perhaps(() -> "[a-z]\\d\""),
                perhaps(() -> Key.of(text())),
                perhaps(() -> Key.of(text())),
                perhaps(() -> predicate(3)),
                random.nextBoolean(),
                after.isPresent() ? 0 : random.nextInt(3),
                random.nextBoolean() ? OptionalInt.of(random.nextInt(1, 100)) : OptionalInt.empty(),
                after,
                random.nextBoolean(),
                random.nextBoolean() ? OptionalLong.of(number()) : OptionalLong.empty());
    }

    private Predicate predicate(int depth) {
        String field = "/" + text();
        Value value = Value.json(json());
        Comparison comparison = COMPARISONS.get(random.nextInt(COMPARISONS.size()));
        return switch (random.nextInt(depth == 0 ? 5 : 8)) {
            case 0 -> new Predicate.Compare(field, comparison, value);
            case 1 -> new Predicate.In(field, List.of(value, Value.json(json())));
            case 2 -> new Predicate.Exists(field);
            case 3 -> new Predicate.StartsWith(field, text());
            case 4 -> new Predicate.Contains(field, value);
            case 5 -> new Predicate.And(List.of(predicate(depth - 1), predicate(depth - 1)));
            case 6 -> new Predicate.Or(List.of(predicate(depth - 1), predicate(depth - 1)));
            default -> new Predicate.Not(predicate(depth - 1));
        };
    }

    private <T> Optional<T> perhaps(Supplier<T> value) {
        return random.nextBoolean() ? Optional.of(value.get()) : Optional.empty();
    }

    private Entry entry() {
        int lifetime = random.nextInt(3);
        return new Entry(
                random.nextBoolean() ? Key.of(text()) : Key.of(bytes(64)),
                random.nextBoolean() ? Value.json(json()) : Value.raw(bytes(20_000)),
                number(),
                number(),
                number(),
                lifetime == 1
                        ? Optional.of(Instant.ofEpochMilli(random.nextLong(1L << 42)))
                        : Optional.empty(),
                lifetime == 2 ? OptionalLong.of(number()) : OptionalLong.empty());
    }

    private String json() {
        return switch (random.nextInt(6)) {
            case 0 -> "null";
            case 1 -> Boolean.toString(random.nextBoolean());
            case 2 -> new BigInteger(100, random) + ".10";
            case 3 -> "[" + json() + "," + json() + "]";
            case 4 -> "{" + Value.of(text()) + ":" + json() + "}";
            default -> Value.of(text()).toString();
        };
    }

    private long number() {
        return random.nextLong(1, Long.MAX_VALUE);
    }

    private String text() {
        int[] text =
                random.ints(random.nextInt(1, 20), 0, CHARACTERS.length)
                        .map(i -> CHARACTERS[i])
                        .toArray();
        return new String(text, 0, text.length);
    }

    private byte[] bytes(int bound) {
        byte[] bytes = new byte[random.nextInt(1, bound)];
        random.nextBytes(bytes);
        return bytes;
    }
}
