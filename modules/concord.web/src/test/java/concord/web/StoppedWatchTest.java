package concord.web;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class StoppedWatchTest {

    /// Clients would treat a truncated response as a failure.
    @Test
    void endsAsAnswersEnd() throws IOException {
        TestServer server = new TestServer();
        try (Wire wire = server.wire()) {
            wire.send("GET /api/v1/watch?key=a HTTP/1.1\nHost: test\n\n").awaitText("\nid: 0");
            server.close();
            assertTrue(wire.receiveAll().endsWith("\r\n0\r\n\r\n"));
        }
    }
}
