package concord.web.http;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.spi.TraceContext;
import io.helidon.http.HeaderNames;
import io.helidon.http.WritableHeaders;
import org.junit.jupiter.api.Test;

/// A trace in the headers of a request.
class TraceHeadersTest {

    private static final String PARENT = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    @Test
    void severalStatesAreOneList() {
        var headers = WritableHeaders.create();
        headers.set(HeaderNames.create("traceparent"), PARENT);
        headers.set(HeaderNames.create("tracestate"), "a=1", "b=2,c=3");

        assertEquals(new TraceContext(PARENT, "a=1,b=2,c=3"), TraceHeaders.of(headers));
    }

    @Test
    void traceHeadersAreOptional() {
        assertEquals(TraceContext.NONE, TraceHeaders.of(WritableHeaders.create()));
    }
}
