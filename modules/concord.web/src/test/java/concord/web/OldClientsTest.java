package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Value;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// HTTP/1.0 clients: nginx by default, and HAProxy probes, which send no `Host`. They do not
/// support chunks (RFC 9112, §7.1), so responses end with the connection.
class OldClientsTest {

    private static final TestServer SERVER = new TestServer();

    @BeforeAll
    static void fill() {
        var store = SERVER.concord().store();
        store.put("large", Value.of("a".repeat(500_000)));
        for (int i = 0; i < 100; i++) {
            store.put("k" + i, Value.of("a".repeat(5_000)));
        }
    }

    @AfterAll
    static void stop() {
        SERVER.close();
    }

    private static String answer(String request) throws IOException {
        try (Wire wire = SERVER.wire()) {
            return wire.send(request).receiveAll();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /api/v1/health/live HTTP/1.0\n\n",
                "GET /api/v1/kv/large HTTP/1.0\nHost: test\nConnection: close\n\n",
                "GET /api/v1/kv/large HTTP/1.0\nhost: test\nAccept-Encoding: gzip;q=0\n\n",
                "GET /api/v1/kv?prefix=k HTTP/1.0\nHost: test\nConnection: keep-alive\n\n",
                "GET /api/v1/openapi.json HTTP/1.0\nUser-Agent: old\n\n",
                "POST /api/v1/query HTTP/1.0\nContent-Type: application/json\n"
                        + "Content-Length: 14\n\n{\"prefix\":\"k\"}",
            })
    void haveWholeAnswersWithoutChunks(String request) throws IOException {
        String[] answer = answer(request).split("\r\n\r\n", 2);
        assertTrue(answer[0].startsWith("HTTP/1.1 200 OK\r\n"), answer[0]);
        assertTrue(answer[0].contains("\r\nConnection: close"), answer[0]);
        assertTrue(answer[0].contains("\r\nX-Request-Id: "), answer[0]);
        assertFalse(answer[0].contains("Transfer-Encoding"), answer[0]);
        assertTrue(answer[1].startsWith("{") && answer[1].strip().endsWith("}"), request);
    }

    @Test
    void maySendAnEmptyLineBeforeARequest() throws IOException {
        String live = "\nGET /api/v1/health/live HTTP/1.1\nHost: test\n\n";
        try (Wire wire = SERVER.wire()) {
            assertEquals(200, wire.send(live + live).receive().status());
            assertEquals(200, wire.receive().status());
        }
    }

    @Test
    void maySendAndAreRefusedAsOthersAre() throws IOException {
        String put =
                "PUT /api/v1/kv/new HTTP/1.0\nContent-Type: application/json\n"
                        + "Content-Length: 11\n\n{\"value\":1}";
        assertTrue(answer(put).startsWith("HTTP/1.1 200 "));
        assertEquals(Value.of(1), SERVER.concord().store().get("new").orElseThrow().value());
        assertTrue(answer("GET /api/v1/kv/none HTTP/1.0\n\n").startsWith("HTTP/1.1 404 "));
        assertTrue(
                answer("GET /api/v1/kv/a HTTP/1.0\nHost: a\nHost: b\n\n")
                        .startsWith("HTTP/1.1 400 "));
    }

    @Test
    void watch() throws IOException {
        try (Wire wire = SERVER.wire()) {
            wire.send("GET /api/v1/watch?key=w HTTP/1.0\n\n").awaitText("X-Accel-Buffering: no");
            wire.awaitText("\nretry: 1000\nid: ");
            SERVER.concord().store().put("w", 1);
            wire.awaitText("\nevent: put\ndata: {\"key\":\"w\"");
        }
    }
}
