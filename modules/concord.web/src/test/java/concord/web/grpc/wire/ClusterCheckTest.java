package concord.web.grpc.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.ConcordException;
import io.helidon.http.HeaderNames;
import io.helidon.http.Headers;
import io.helidon.http.WritableHeaders;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ClusterCheckTest {

    private static Headers naming(String id) {
        return WritableHeaders.create().set(HeaderNames.create(ClusterCheck.KEY), id);
    }

    @Test
    void onlyACallThatAsksIsToldTheId() {
        assertEquals("one", ClusterCheck.check(naming("any"), () -> "one"));
        assertEquals("", ClusterCheck.check(naming("one"), () -> "one"));
        assertEquals("", ClusterCheck.check(WritableHeaders.create(), () -> "one"));
    }

    @Test
    void aMemberWithoutAClusterRefusesACallThatNamesOne() {
        Supplier<String> none =
                () -> {
                    throw new ConcordException.Unavailable("not joined");
                };
        assertEquals("", ClusterCheck.check(naming("any"), none));
        var refused =
                assertThrows(RefusalException.class, () -> ClusterCheck.check(naming("one"), none));
        assertFalse(refused.refusal().trailers().containsKey(ClusterCheck.KEY));
    }
}
