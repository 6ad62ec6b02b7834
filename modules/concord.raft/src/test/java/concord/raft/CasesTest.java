package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CasesTest {

    @Test
    void eachCombinationRunsOnce() {
        List<String> seen = new ArrayList<>();
        Cases.forAll(any -> seen.add(any.of("a", "b") + (any.flag() ? any.between(1, 2) : 0)));
        assertEquals(List.of("a0", "a1", "a2", "b0", "b1", "b2"), seen);
    }
}
