package concord.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.ZonedDateTime;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Times are stored as strings, which keep their zone.
class TimeValuesTest {

    private static final ZonedDateTime BERLIN =
            ZonedDateTime.parse("2026-03-28T09:00+01:00[Europe/Berlin]");

    @Test
    void aZonedTimeKeepsItsZone() {
        assertEquals(BERLIN, Value.of(BERLIN).as(ZonedDateTime.class));
        assertEquals(
                BERLIN.toInstant(),
                Value.of("2026-03-28T09:00:00+01:00").as(ZonedDateTime.class).toInstant());
    }

    @Test
    void aZonedTimeEqualsWhatRelease06HasStoredForIt() {
        try (Concord concord = Concord.inMemory()) {
            Store store = concord.store();
            store.put("old", Value.json("{\"at\":\"2026-03-28T09:00:00+01:00\"}"));
            store.put("new", Map.of("at", BERLIN));
            store.put("other", Map.of("at", BERLIN.plusDays(1)));
            Value at = Value.of(BERLIN);
            assertEquals(2, store.count(Query.all().where(Predicate.equal("/at", at))));
            assertEquals(
                    1,
                    store.count(
                            Query.all().where(Predicate.field("/at", Comparison.NOT_EQUAL, at))));
        }
    }
}
