package concord.core.value;

import static org.junit.jupiter.api.Assertions.assertThrowsExactly;

import concord.core.ConcordException.Damaged;
import org.junit.jupiter.api.Test;

class FormatsTest {

    @Test
    void onlyAVersionAboveTheRangeIsANewerFormat() {
        assertThrowsExactly(Damaged.class, () -> Formats.require("it has format", 1, 2, 3));
        Formats.require("it has format", 2, 2, 3);
        Formats.require("it has format", 3, 2, 3);
        assertThrowsExactly(
                Damaged.NewerFormat.class, () -> Formats.require("it has format", 4, 2, 3));
    }
}
