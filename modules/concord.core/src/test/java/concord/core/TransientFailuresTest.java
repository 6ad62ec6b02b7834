package concord.core;

import static java.util.stream.Collectors.toSet;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TransientFailuresTest {

    @Test
    void onlyOutagesTimeoutsAndOverloadAreTransient() {
        assertEquals(
                Set.of(ErrorCode.CLUSTER_UNAVAILABLE, ErrorCode.TIMEOUT, ErrorCode.OVERLOADED),
                Stream.of(ErrorCode.values())
                        .filter(code -> ConcordException.reported(code, "failed", 1).isTransient())
                        .collect(toSet()));
    }
}
