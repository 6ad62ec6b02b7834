package concord.core.query;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Comparison;
import concord.core.Concord;
import concord.core.Entry;
import concord.core.Eventually;
import concord.core.Index;
import concord.core.Key;
import concord.core.Predicate;
import concord.core.Query;
import concord.core.Sealed;
import concord.core.Store;
import concord.core.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// An index changes no result: every operator, with every type of operand, finds the same rows in
/// stores that differ only in their indexes.
@Tag("long")
class IndexedQueryTest {

    private static final String FIELD = "/f";

    /// Each type of JSON, with the values at which its encoding or its order has an edge. Each is
    /// both an operand and the field of some rows.
    private static final List<Value> VALUES =
            Stream.of(
                            "null false true",
                            "-1e400 -1.5 -1 0 -0.0 1 1.0 1.5 10 9007199254740993",
                            "\"\" \"1\" \"a\" \"a\\u0000\" \"ab\" \"b\" \"\\uffff\" \"😀\"",
                            "[] [null] [1] [1,\"a\"] [[1]]",
                            "{} {\"a\":1,\"b\":null} {\"b\":null,\"a\":1.0}")
                    .flatMap(ofOneType -> Stream.of(ofOneType.split(" ", -1)))
                    .map(Value::json)
                    .toList();

    private static final Predicate POSITIVE =
            Predicate.field(FIELD, Comparison.GREATER, Value.of(0));

    /// The places that a test of the field can have in a predicate.
    enum Place {
        ALONE(it -> it),
        NEGATED(Predicate::not),
        BEFORE_A_RANGE(it -> it.and(POSITIVE)),
        AFTER_A_NEGATION(it -> POSITIVE.not().and(it)),
        AS_AN_ALTERNATIVE(it -> it.or(POSITIVE)),
        INCLUDING_RAW(Predicate::includingRaw);

        @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
        private final UnaryOperator<Predicate> around;

        Place(UnaryOperator<Predicate> around) {
            this.around = around;
        }
    }

    private static Concord scanning;
    private static Concord indexedFirst;
    private static Concord indexedLastWithRaw;

    @BeforeAll
    static void fill() {
        scanning = Concord.inMemory();
        indexedFirst = Concord.inMemory();
        indexedLastWithRaw = Concord.inMemory();

        indexedFirst.store().indexes().create(Index.of("f", FIELD));
        Stream.of(scanning, indexedFirst, indexedLastWithRaw).forEach(it -> write(it.store()));
        indexedLastWithRaw.store().indexes().create(Index.of("f", FIELD).includingRaw());
        Eventually.await(
                () -> usesIndex(indexedFirst, POSITIVE) && usesIndex(indexedLastWithRaw, POSITIVE));
    }

    @AfterAll
    static void close() {
        Stream.of(scanning, indexedFirst, indexedLastWithRaw).forEach(Concord::close);
    }

    /// Each key first gets another row, so that an index also holds postings of old versions.
    private static void write(Store store) {
        List<Value> rows = new ArrayList<>(List.of(Value.json("{}"), raw("no JSON")));
        for (Value value : VALUES) {
            String json = new String(value.bytes(), UTF_8);
            rows.add(Value.json("{\"f\":" + json + "}"));
            rows.add(Value.json("{\"f\":[" + json + ",10]}"));
            rows.add(raw("{\"f\":" + json + "}"));
        }
        for (int i = 0; i < rows.size(); i++) {
            String key = i + ": " + new String(rows.get(i).bytes(), UTF_8);
            store.put(key, rows.reversed().get(i));
            store.put(key, rows.get(i));
        }
    }

    private static Value raw(String text) {
        return Value.raw(text.getBytes(UTF_8));
    }

    /// Every operator with every operand, and `in` with every set of up to two.
    private static List<Predicate> tests() {
        List<Predicate> tests = new ArrayList<>();
        tests.add(Predicate.exists(FIELD));
        tests.add(Predicate.in(FIELD, List.of()));
        for (int i = 0; i < VALUES.size(); i++) {
            Value value = VALUES.get(i);
            for (Comparison comparison : Comparison.values()) {
                tests.add(Predicate.field(FIELD, comparison, value));
            }
            tests.add(Predicate.contains(FIELD, value));
            if (value.json().isTextual()) {
                tests.add(Predicate.startsWith(FIELD, value.json().textValue()));
            }
            tests.add(Predicate.in(FIELD, List.of(value)));
            for (Value other : VALUES.subList(i, VALUES.size())) {
                tests.add(Predicate.in(FIELD, List.of(value, other)));
            }
        }
        return tests;
    }

    @ParameterizedTest
    @EnumSource
    void anIndexChangesNoResult(Place place) {
        for (Predicate test : tests()) {
            Predicate where = place.around.apply(test);
            List<Key> scanned = rows(scanning, where);
            assertEquals(scanned, rows(indexedFirst, where), where::toJson);
            assertEquals(scanned, rows(indexedLastWithRaw, where), where::toJson);
        }
    }

    @Test
    void theCasesCoverEveryKindOfPredicate() {
        Stream<Predicate> places = Stream.of(Place.values()).map(it -> it.around.apply(POSITIVE));
        Sealed.assertCovered(Predicate.class, Stream.concat(tests().stream(), places));
    }

    private static List<Key> rows(Concord member, Predicate where) {
        try (Stream<Entry> found = member.store().stream(Query.all().where(where))) {
            return found.map(Entry::key).toList();
        }
    }

    private static boolean usesIndex(Concord member, Predicate where) {
        return member.store().explain(Query.all().where(where)).index().isPresent();
    }
}
