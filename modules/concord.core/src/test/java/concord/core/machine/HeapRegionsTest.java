package concord.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The memory charged for a value, with regions of 1 MiB.
class HeapRegionsTest {

    private static final int MIB = 1 << 20;

    @ParameterizedTest
    @CsvSource({
        "100, 100",
        "524272, 524272",
        "524273, 1048576",
        "1048560, 1048576",
        "1048576, 2097152",
        "16777216, 17825792"
    })
    void aLargeOneCountsAsTheRegionsThatItTakes(long length, long taken) {
        assertEquals(taken, HeapRegions.taken(length, MIB));
    }
}
