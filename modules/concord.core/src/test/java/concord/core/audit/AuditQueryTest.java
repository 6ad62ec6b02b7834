package concord.core.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AuditQueryTest {

    @ParameterizedTest
    @ValueSource(strings = {"2026-12-18 10:00", "2026-12-18T10:00", "2026-12-18 11:00:00+01:00"})
    void aTimeIsInUtcUnlessItHasAnOffset(String text) {
        assertEquals(Instant.parse("2026-12-18T10:00:00Z"), AuditQuery.moment("from", text));
    }
}
