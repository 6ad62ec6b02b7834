package concord.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.property.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The store orders times as `java.time` does, in scans, indexes, lookups and conditions.
class TimeOrderTest {

    private static final Instant BASE = Instant.parse("2030-12-31T12:00:00Z");

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();

    /// What is stored, and a value of `java.time` that has its order.
    private record Sample<T>(Object stored, T time) {}

    @AfterEach
    void close() {
        concord.close();
    }

    @SafeVarargs
    private static <T> T oneOf(RandomGenerator random, T... all) {
        return all[random.nextInt(all.length)];
    }

    /// Near times are likely, and so are equal ones.
    private static Duration duration(RandomGenerator random) {
        long unit = oneOf(random, 1L, 60L, 3_600L, 86_400L, 40_000_000L, 10_000_000_000_000L);
        return Duration.ofSeconds(
                unit * random.nextInt(-3, 4), oneOf(random, 0, 0, 0, 1, 250_000_000, 999_999_999));
    }

    private static ZoneOffset offset(RandomGenerator random) {
        return ZoneOffset.ofTotalSeconds(oneOf(random, 0, 7_200, -18_000, 64_800, -64_800, 1_172));
    }

    private static LocalDateTime dateTime(RandomGenerator random) {
        return random.nextInt(10) == 0
                ? oneOf(random, LocalDateTime.MIN, LocalDateTime.MAX)
                : LocalDateTime.ofInstant(BASE.plus(duration(random)), ZoneOffset.UTC);
    }

    @SuppressWarnings("JavaUtilDate") // applications store them
    private static Sample<Instant> instant(RandomGenerator random) {
        Instant time = BASE.plus(duration(random));
        return switch (random.nextInt(9)) {
            case 0 -> plain(oneOf(random, Instant.MIN, Instant.MAX));
            case 1, 2 -> new Sample<>(time.atOffset(offset(random)), time);
            case 3 -> new Sample<>(time.atOffset(offset(random)).toString(), time);
            case 4 -> new Sample<>(time.atZone(ZoneId.of("America/New_York")), time);
            case 5 -> {
                Date date = oneOf(random, Date.from(BASE), new Date(Long.MAX_VALUE));
                yield new Sample<>(date, date.toInstant());
            }
            default -> plain(time);
        };
    }

    private static <T> Sample<T> plain(T time) {
        return new Sample<>(time, time);
    }

    @Test
    void instantsOfAllTypes() {
        assertOrder(TimeOrderTest::instant, Comparator.naturalOrder());
    }

    @Test
    void durations() {
        assertOrder(it -> plain(duration(it)), Comparator.<Duration>naturalOrder());
    }

    @Test
    void localDatesAndTimes() {
        assertOrder(it -> plain(dateTime(it)), LocalDateTime::compareTo);
        assertOrder(it -> plain(dateTime(it).toLocalDate()), LocalDate::compareTo);
        assertOrder(it -> plain(dateTime(it).toLocalTime()), LocalTime::compareTo);
        assertOrder(it -> plain(YearMonth.from(dateTime(it))), YearMonth::compareTo);
    }

    @Test
    void periodsOfDaysOrOfMonths() {
        assertOrder(
                it -> plain(Period.ofDays(it.nextInt(-20, 20))),
                Comparator.comparingInt(Period::getDays));
        assertOrder(
                it -> plain(Period.of(it.nextInt(-2, 3), it.nextInt(-14, 15), 0)),
                Comparator.comparingLong(Period::toTotalMonths));
    }

    @Test
    void timesOfDayWithAnOffset() {
        assertOrder(
                it -> plain(OffsetTime.of(dateTime(it).toLocalTime().withSecond(7), offset(it))),
                (a, b) -> a.isEqual(b) ? 0 : a.isBefore(b) ? -1 : 1);
    }

    private <T> void assertOrder(Function<RandomGenerator, Sample<T>> next, Comparator<T> order) {
        Seeds.each(
                8,
                random -> {
                    store.indexes().drop("at");
                    List<Sample<T>> all =
                            Stream.generate(() -> next.apply(random)).limit(26).toList();
                    for (int i = 0; i < all.size(); i++) {
                        store.put(key(i), Map.of("at", all.get(i).stored));
                    }
                    assertQueries(all, next.apply(random), order);
                    index();
                    for (int i = 0; i < 4; i++) {
                        assertQueries(all, next.apply(random), order);
                        assertLookup(all, next.apply(random), next.apply(random), order);
                    }
                    assertConditions(next.apply(random), next.apply(random), order);
                });
    }

    private static String key(int number) {
        return Character.toString('a' + number);
    }

    private static List<String> keys(List<Entry> entries) {
        return entries.stream().map(it -> it.key().toString()).toList();
    }

    private void index() {
        store.indexes().create(Index.of("at", "/at"));
        Query any = Query.all().where(Predicate.equal("/at", Value.of(1)));
        while (store.explain(any).index().isEmpty()) {
            store.delete("absent"); // each entry builds a part
        }
    }

    private List<String> find(Predicate where) {
        return keys(store.query(Query.all().where(where)).entries());
    }

    private <T> void assertQueries(List<Sample<T>> all, Sample<T> limit, Comparator<T> order) {
        Value operand = Value.of(limit.stored);
        for (Comparison comparison : Comparison.values()) {
            List<String> expected =
                    IntStream.range(0, all.size())
                            .filter(i ->
                                    comparison.holds(order.compare(all.get(i).time, limit.time)))
                            .mapToObj(TimeOrderTest::key)
                            .toList();
            assertEquals(
                    expected,
                    find(Predicate.field("/at", comparison, operand)),
                    () -> comparison + " " + operand + " in " + all);
        }
        assertEquals(
                find(Predicate.equal("/at", operand)),
                find(Predicate.in("/at", List.of(Value.of(1), operand))));
    }

    private <T> void assertLookup(
            List<Sample<T>> all, Sample<T> from, Sample<T> to, Comparator<T> order) {
        List<String> expected =
                IntStream.range(0, all.size())
                        .boxed()
                        .filter(i -> order.compare(from.time, all.get(i).time) <= 0)
                        .filter(i -> order.compare(all.get(i).time, to.time) <= 0)
                        .sorted(Comparator.comparing(i -> all.get(i).time, order))
                        .map(TimeOrderTest::key)
                        .toList();
        assertEquals(
                expected,
                keys(store.indexes().lookup("at", Value.of(from.stored), Value.of(to.stored))),
                () -> from + " to " + to + " in " + all);
    }

    private <T> void assertConditions(Sample<T> stored, Sample<T> operand, Comparator<T> order) {
        store.put("scalar", Value.of(stored.stored));
        for (Comparison comparison : Comparison.values()) {
            var condition = new Condition.Valued(comparison, Value.of(operand.stored));
            assertEquals(
                    comparison.holds(order.compare(stored.time, operand.time)),
                    store.txn(Txn.when("scalar", condition)).succeeded(),
                    () -> stored + " " + comparison + " " + operand);
        }
    }

    private String verdict(Predicate where) {
        try {
            return Boolean.toString(!find(where).isEmpty());
        } catch (ConcordException.InvalidRequest e) {
            assertTrue(e.getMessage().startsWith("a field of 'k' cannot be ordered"), e::toString);
            return "refused";
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    2030-01-01 10:00:00+0200 | =  | 2030-01-01t08:00z       | true
                    2030-01-01T10:00:00,50   | =  | 2030-01-01T10:00:00.5   | true
                    2030-01-01T10:00:00      | =  | 2030-01-01T10:00:00Z    | false
                    2030-01-01T10:00:00      | <  | 2030-01-01T12:00:00Z    | refused
                    2030-01-01T10:00:00      | <  | 2030-01-03T12:00:00Z    | true
                    2030-01-01T10:00:00      | >= | 2030-01-01              | true
                    2030-01-01T10:00:00      | <  | 2030-01-01              | false
                    2030-01-01T10:00:00      | <= | 2030-01-01              | refused
                    2030-01-01T10:00:00Z     | >= | 2030-01-01              | refused
                    2030-01-15T10:00:00Z     | <  | 2030-02                 | true
                    2030-01-15               | >  | 2030-01                 | refused
                    2030-01-01/report        | <  | 2030-02-01              | true
                    2030-01-01/report        | >  | 2030-02-01              | false
                    2030-01-01/report        | <  | 2030-01-01T10:00:00Z    | refused
                    2030-02-30               | >  | 2031-01-01              | refused
                    15.03.2030               | >  | 2030-01-01              | refused
                    never                    | <  | PT5M                    | refused
                    never                    | != | PT5M                    | true
                    P1W                      | =  | PT168H                  | true
                    P1M                      | >  | P27D                    | true
                    P1M                      | >  | P30D                    | refused
                    -PT1M                    | <  | PT-59.5S                | true
                    10:00                    | <  | 10:00Z                  | refused
                    08:00-12:00              | =  | 09:00-11:00             | false
                    1234-56                  | >  | 1234-11                 | true
                    12:99                    | >  | 12:30                   | true
                    2030-01-01T10:00:00Z     | >  | 2030-01-01/a            | true
                    """)
    void otherSpellingsAndKinds(String stored, String sign, String operand, String expected) {
        store.put("k", Map.of("at", stored));
        var where =
                Predicate.field("/at", Comparison.ofSign(sign).orElseThrow(), Value.of(operand));
        List<String> verdicts = new ArrayList<>(List.of(verdict(where)));
        index();
        verdicts.add(verdict(where));
        assertEquals(List.of(expected, expected), verdicts);
    }

    @Test
    void anElementOfAnArrayIsFoundInAnySpelling() {
        store.put("k", Map.of("at", List.of("2030-01-01T12:00:00+02:00")));
        Value same = Value.of(Instant.parse("2030-01-01T10:00:00Z"));
        assertEquals(List.of("k"), find(Predicate.contains("/at", same)));
        index();
        assertEquals(List.of("k"), keys(store.indexes().lookup("at", same)));
    }
}
