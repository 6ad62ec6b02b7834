package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.type.TypeReference;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.ObjectStore;
import concord.core.PrefixMap;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/// With Spring's mapper too, an object comes back as it was put, or is refused.
class Jackson3CodecTest {

    private final Concord concord = Concord.inMemory();
    private final ObjectStore objects =
            concord.store().objects(new Jackson3Codec(new JsonMapper()));

    @AfterEach
    void close() {
        concord.close();
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(Cat.class))
    interface Animal {}

    record Cat(int lives) implements Animal {}

    static class Account {
        public String name = "ann";
        int balance;
    }

    record Visit(OffsetDateTime at) {}

    @Test
    void aGenericMapWritesTheTypeIdsOfItsElements() {
        PrefixMap<List<Animal>> pets = objects.map("pets/", new TypeReference<>() {});
        pets.put("k", List.of(new Cat(9)));

        assertEquals(Optional.of(List.of(new Cat(9))), pets.get("k"));
    }

    @Test
    void aLostFieldOrHalfACharacterIsRefused() {
        Account account = new Account();
        account.balance = 5;

        var refusal =
                assertThrows(
                        ConcordException.InvalidRequest.class, () -> objects.put("k", account));
        assertTrue(String.valueOf(refusal.getMessage()).contains("'balance'"), refusal::toString);
        assertThrows(ConcordException.InvalidRequest.class, () -> objects.put("k", "\ud83d..."));
    }

    @Test
    void theMapperDecidesOnTheZoneOfATime() {
        OffsetDateTime at = OffsetDateTime.parse("2030-03-15T10:00+05:45");
        objects.put("k", new Visit(at));

        assertTrue(objects.get("k", Visit.class).orElseThrow().at().isEqual(at));
    }
}
