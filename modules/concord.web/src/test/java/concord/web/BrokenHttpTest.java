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
    void is_refused(String request) throws IOException {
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
    void a_body_whose_end_is_unknown(String headers) throws IOException {
        is_refused(
                "PUT /api/v1/kv/a HTTP/1.1\nHost: test\nContent-Type: application/octet-stream\n"
                        + headers);
    }

    @Test
    void a_line_of_a_body_that_does_not_end() throws IOException {
        is_refused(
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
    void chunks_may_have_extensions_and_trailers(String body) throws IOException {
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
    void a_request_may_name_its_host_before_the_path(String host) throws IOException {
        try (Wire wire = server.wire()) {
            wire.send("GET " + host + "/api/v1/health/live HTTP/1.1\nHost: test\n\n");
            assertEquals(200, wire.receive().status());
            wire.send("GET " + host + " HTTP/1.1\nHost: test\n\n");
            assertEquals(404, wire.receive().status());
        }
    }

    @Test
    void a_request_line_that_is_too_long() throws IOException {
        try (Wire wire = server.wire()) {
            wire.send("GET /api/v1/kv/" + "a".repeat(10_000) + " HTTP/1.1\nHost: test\n\n");
            Expect.refused(414, "INVALID_REQUEST", "the limit of 8192 bytes", wire.receive());
        }
    }

    @Test
    void headers_that_are_too_long() throws IOException {
        try (Wire wire = server.wire()) {
            wire.send("GET /api/v1/health HTTP/1.1\nHost: test\n")
                    .send("X-Long: " + "a".repeat(20_000) + "\n\n");
            Expect.refused(431, "INVALID_REQUEST", "the limit of 16384 bytes", wire.receive());
        }
    }

    @Test
    void a_body_that_is_compressed() throws IOException {
        try (Wire wire = server.wire()) {
            wire.send("PUT /api/v1/kv/a HTTP/1.1\nHost: test\nContent-Type: application/json\n")
                    .send("Content-Length: 1\nContent-Encoding: gzip\n\n");
            Expect.refused(
                    415, "UNSUPPORTED_MEDIA_TYPE", "send the body uncompressed", wire.receive());
        }
    }

    @Test
    void a_request_that_breaks_off_changes_nothing() throws IOException {
        try (Wire wire = server.wire()) {
            wire.send("PUT /api/v1/kv/broken HTTP/1.1\nHost: test\nContent-Length: 100\n")
                    .send("Content-Type: application/octet-stream\n\nonly this");
            wire.finish();
            assertTrue(wire.atEnd());
        }
        assertTrue(server.concord().store().get("broken").isEmpty());
    }

    @Test
    void a_client_that_asks_for_the_connection_to_be_closed_sees_it_closed() throws IOException {
        try (Wire wire = server.wire()) {
            wire.send("GET /api/v1/health/live HTTP/1.1\nHost: test\nConnection: close\n\n");
            Wire.Received answer = wire.receive();

            assertEquals(200, answer.status());
            assertEquals("close", answer.headers().get("Connection"));
            assertTrue(wire.atEnd());
        }
    }

    @Test
    void requests_may_be_sent_ahead_of_the_answers() throws IOException {
        String live = "GET /api/v1/health/live HTTP/1.1\nHost: test\n\n";
        try (Wire wire = server.wire()) {
            wire.send(live + live + live);
            for (int i = 0; i < 3; i++) {
                assertEquals(200, wire.receive().status());
            }
        }
    }
}
