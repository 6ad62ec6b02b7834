package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Value;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Malformed HTTP gets an error envelope, and then the connection closes.
class BrokenHttpTest {

    private static TestServer server;

    @BeforeAll
    static void start() {
        server = new TestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nonsense\n\n",
                "GÉT /api/v1/health HTTP/1.1\nHost: test\n\n",
                "GET /api/v1/health\n\n",
                "GET  /api/v1/health HTTP/1.1\nHost: test\n\n",
                "GET /api/v1/health HTTP/3.0\nHost: test\n\n",
                "GET /api/v1/health HTTP/1.1\n\n",
                "GET /api/v1/health HTTP/1.1\nHost: a\nHost: b\n\n",
                "GET /api/v1/health HTTP/1.1\nHost: test:port\n\n",
                "GET /api/v1/health HTTP/1.1\nHost: test\nno colon\n\n",
                "GET /api/v1/health HTTP/1.1\nHost: test\nBad name: x\n\n",
            })
    void isRefused(String request) throws IOException {
        try (Wire wire = server.wire()) {
            Wire.Received answer = wire.send(request).receive();

            Expect.refused(400, "INVALID_REQUEST", "malformed HTTP/1.1 request", answer);
            assertEquals("close", answer.headers().get("Connection"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: many\n\n",
                "Content-Length: -1\n\n",
                "Content-Length: 1\nContent-Length: 2\n\n",
                "Content-Length: 1\nTransfer-Encoding: chunked\n\n",
                "Transfer-Encoding: gzip, chunked\n\n",
                "Transfer-Encoding: chunked\n\nnot hexadecimal\n",
                "Transfer-Encoding: chunked\n\n1\na\n0\nno end\n",
                "Transfer-Encoding: chunked\n\n;only=extension\n",
            })
    void aBodyWhoseEndIsUnknown(String headers) throws IOException {
        isRefused(
                "PUT /api/v1/kv/a HTTP/1.1\nHost: test\nContent-Type: application/octet-stream\n"
                        + headers);
    }

    @Test
    void aBodyHasAtMost64Trailers() throws IOException {
        String put =
                "PUT /api/v1/kv/trailers HTTP/1.1\nHost: test\nContent-Type: application/octet-stream\n"
                        + "Transfer-Encoding: chunked\n\n1\na\n0\n"
                        + "a: b\n".repeat(64);
        try (Wire wire = server.wire()) {
            assertEquals(200, wire.send(put + "\n").receive().status());
        }
        isRefused(put + "a: b\n\n");
    }

    @Test
    void aLineOfABodyThatDoesNotEnd() throws IOException {
        isRefused(
                "PUT /api/v1/kv/a HTTP/1.1\nHost: test\nContent-Type: application/octet-stream\n"
                        + "Transfer-Encoding: chunked\n\n1;"
                        + "a".repeat(5_000));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "5;extension=\"a\"\nhello\n0;last\n\n",
                "5 ; extension\nhello\n00\n\n",
                "2\nhe\n3\nllo\n0\nChecksum: 1\nAnother: 2\n\n",
            })
    void chunksMayHaveExtensionsAndTrailers(String body) throws IOException {
        String put =
                """
                PUT /api/v1/kv/chunked HTTP/1.1
                Host: test
                Content-Type: application/octet-stream
                Transfer-Encoding: chunked

                """;
        try (Wire wire = server.wire()) {
            assertEquals(200, wire.send(put + body).receive().status());
            assertEquals(200, wire.send(put + body).receive().status());
        }
        assertEquals(
                Value.raw("hello".getBytes(StandardCharsets.UTF_8)),
                server.concord().store().get("chunked").orElseThrow().value());
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://test", "HTTPS://other.example:81"})
    void aRequestMayNameItsHostBeforeThePath(String host) throws IOException {
        try (Wire wire = server.wire()) {
            wire.send("GET " + host + "/api/v1/health/live HTTP/1.1\nHost: test\n\n");
            assertEquals(200, wire.receive().status());
            wire.send("GET " + host + " HTTP/1.1\nHost: test\n\n");
            assertEquals(404, wire.receive().status());
        }
    }

    @Test
    void aRequestLineThatIsTooLong() throws IOException {
        try (Wire wire = server.wire()) {
            wire.send("GET /api/v1/kv/" + "a".repeat(10_000) + " HTTP/1.1\nHost: test\n\n");
            Expect.refused(414, "INVALID_REQUEST", "the limit of 8192 bytes", wire.receive());
        }
    }

    @Test
    void headersThatAreTooLong() throws IOException {
        try (Wire wire = server.wire()) {
            wire.send("GET /api/v1/health HTTP/1.1\nHost: test\n")
                    .send("X-Long: " + "a".repeat(20_000) + "\n\n");
            Expect.refused(431, "INVALID_REQUEST", "the limit of 16384 bytes", wire.receive());
        }
    }

    @Test
    void aBodyThatIsCompressed() throws IOException {
        try (Wire wire = server.wire()) {
            wire.send("PUT /api/v1/kv/a HTTP/1.1\nHost: test\nContent-Type: application/json\n")
                    .send("Content-Length: 1\nContent-Encoding: gzip\n\n");
            Expect.refused(
                    415, "UNSUPPORTED_MEDIA_TYPE", "send the body uncompressed", wire.receive());
        }
    }

    @Test
    void aRequestThatBreaksOffChangesNothing() throws IOException {
        try (Wire wire = server.wire()) {
            wire.send("PUT /api/v1/kv/broken HTTP/1.1\nHost: test\nContent-Length: 100\n")
                    .send("Content-Type: application/octet-stream\n\nonly this");
            wire.finish();
            assertTrue(wire.atEnd());
        }
        assertTrue(server.concord().store().get("broken").isEmpty());
    }

    @Test
    void aClientThatAsksForTheConnectionToBeClosedSeesItClosed() throws IOException {
        try (Wire wire = server.wire()) {
            wire.send("GET /api/v1/health/live HTTP/1.1\nHost: test\nConnection: close\n\n");
            Wire.Received answer = wire.receive();

            assertEquals(200, answer.status());
            assertEquals("close", answer.headers().get("Connection"));
            assertTrue(wire.atEnd());
        }
    }

    @Test
    void requestsMayBeSentAheadOfTheAnswers() throws IOException {
        String live = "GET /api/v1/health/live HTTP/1.1\nHost: test\n\n";
        try (Wire wire = server.wire()) {
            wire.send(live + live + live);
            for (int i = 0; i < 3; i++) {
                assertEquals(200, wire.receive().status());
            }
        }
    }
}
