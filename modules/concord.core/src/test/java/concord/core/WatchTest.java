package concord.core;

import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class WatchTest {

    @Test
    void aSecondFilterDoesNotDropTheFirst() {
        Watch filtered = Watch.all().only(Change.Type.PUT).pattern("a");
        assertThrows(
                ConcordException.InvalidRequest.class, () -> filtered.only(Change.Type.DELETE));
        assertThrows(ConcordException.InvalidRequest.class, () -> filtered.pattern("b"));
    }
}
