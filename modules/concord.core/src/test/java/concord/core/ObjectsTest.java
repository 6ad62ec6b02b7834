package concord.core;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Objects of applications: those that Concord writes itself, and those of a codec of their own.
class ObjectsTest {

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();

    record Session(
            String user,
            Instant since,
            Duration idle,
            LocalDate day,
            ZonedDateTime local,
            Optional<String> note) {}

    record Old(String name) {}

    record New(String name, int age) {}

    record FirstSeen(Instant firstSeen) {}

    @AfterEach
    void close() {
        concord.close();
    }

    @Test
    void typesOfJavaAreWrittenAsPeopleReadThem() {
        Session session =
                new Session(
                        "ann",
                        Instant.parse("2026-12-24T18:00:00.5Z"),
                        Duration.ofMinutes(15),
                        LocalDate.of(2026, 12, 24),
                        ZonedDateTime.parse("2026-12-24T19:00:00+01:00"),
                        Optional.empty());

        store.put("session", session);

        assertEquals(
                "{\"user\":\"ann\",\"since\":\"2026-12-24T18:00:00.500Z\",\"idle\":\"PT15M\","
                        + "\"day\":\"2026-12-24\",\"local\":\"2026-12-24T19:00:00+01:00\",\"note\":null}",
                store.get("session").orElseThrow().value().toString());
        assertEquals(Optional.of(session), store.get("session", Session.class));
    }

    @Test
    void anEarlierVersionOfAnApplicationReadsWhatALaterOneWrites() {
        store.put("one", new New("ann", 42));

        assertEquals(Optional.of(new Old("ann")), store.get("one", Old.class));
    }

    @Test
    void bytesAreBytes() {
        byte[] bytes = {1, 2, (byte) 0xff};

        store.put("bytes", bytes);

        assertEquals(Value.raw(bytes), store.get("bytes").orElseThrow().value());
        assertArrayEquals(bytes, store.get("bytes", byte[].class).orElseThrow());
        store.put("text", "abcd");
        assertThrows(ConcordException.InvalidRequest.class, () -> store.get("text", byte[].class));
    }

    @Test
    @SuppressWarnings("NullAway") // simulates a caller without null checking
    void aMissingValueIsRefusedWithWhatToDo() {
        Value none = null;
        var refused =
                assertThrows(
                        ConcordException.InvalidRequest.class, () -> store.put("absent", none));

        assertTrue(String.valueOf(refused.getMessage()).contains("delete"), refused::toString);
        assertEquals(Optional.empty(), store.get("absent"));
    }

    @Test
    void anApplicationWritesAndReadsByItsOwnMapper() {
        JsonMapper mapper =
                JsonMapper.builder()
                        .findAndAddModules()
                        .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                        .build();
        ObjectStore objects = store.objects(ObjectCodec.of(mapper));
        FirstSeen seen = new FirstSeen(Instant.EPOCH);

        objects.put("seen", seen);
        objects.put("all", List.of(seen, seen));
        objects.map("map/", new TypeReference<Map<String, FirstSeen>>() {})
                .put("a", Map.of("b", seen));

        assertEquals("{\"first_seen\":0.0}", text("seen"));
        assertEquals(Optional.of(seen), objects.get("seen", FirstSeen.class));
        assertEquals(
                Optional.of(List.of(seen, seen)),
                objects.get("all", new TypeReference<List<FirstSeen>>() {}));
        assertEquals("{\"b\":" + text("seen") + "}", text("map/a"));
        var misfit =
                assertThrows(
                        ConcordException.InvalidRequest.class,
                        () -> objects.get("all", FirstSeen.class));
        assertTrue(String.valueOf(misfit.getMessage()).contains("FirstSeen"), misfit::toString);
    }

    @Test
    void aTouchGivesAnObjectOfAMapATtl() {
        PrefixMap<Old> sessions = store.map("sessions/", Old.class);
        sessions.put("a", new Old("ann"));

        assertTrue(sessions.touch("a", Duration.ofHours(1)));
        assertTrue(store.get("sessions/a").orElseThrow().expiresAt().isPresent());
        assertFalse(sessions.touch("b", Duration.ofHours(1)));
    }

    private String text(String key) {
        return store.get(key).orElseThrow().value().toString();
    }

    @Test
    void jacksonSerializesKeysAndValues() throws Exception {
        store.put("one", new New("ann", 42));
        var entry = Value.of(store.get("one").orElseThrow()).json();

        assertEquals("one", entry.get("key").asText());
        assertEquals("{\"name\":\"ann\",\"age\":42}", entry.get("value").toString());
        assertEquals(
                "[null,1.10,\"AQI=\"]",
                new JsonMapper()
                        .writeValueAsString(
                                List.of(
                                        Value.json("null"),
                                        Value.json("1.10"),
                                        Value.raw(new byte[] {1, 2}))));
    }
}
