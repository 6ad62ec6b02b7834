package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Index;
import concord.core.Settings;
import concord.core.Value;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A client that wants its connection closed gets the whole answer first, with its end. Python's
/// `urllib` always asks for that, and many proxies do.
class LastAnswersTest {

    private static final int ENTRIES = 100;

    private static TestServer server;

    @BeforeAll
    static void start(@TempDir Path backups) {
        server = new TestServer(Settings.builder().set(Settings.BACKUP_DIR, backups).build());
        var store = server.concord().store();
        store.indexes().create(Index.of("by-n", "/n"));
        for (int i = 0; i < ENTRIES; i++) {
            store.put("k" + i, Value.json("{\"n\":1,\"text\":\"" + "a".repeat(5_000) + "\"}"));
        }
        store.put("large", Value.of("a".repeat(500_000)));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /health/live",
                "GET /kv/large",
                "GET /kv?prefix=k",
                "GET /kv?prefix=nothing",
                "GET /indexes/by-n/lookup?value=1",
                "GET /openapi.json",
                "POST /query {\"prefix\":\"k\"}",
                "POST /kv/bulk/get {\"keys\":[\"k1\",\"large\"]}",
            })
    void end(String request) throws IOException {
        for (String coding : new String[] {"identity", "gzip"}) {
            String body = new String(answer(request, coding), StandardCharsets.UTF_8).strip();
            assertTrue(body.startsWith("{") && body.endsWith("}"), request);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip"})
    void aBackupEnds(String coding) throws IOException {
        assertTrue(answer("POST /backups", coding).length > 1_000);
    }

    /// The body of an answer; a missing end is an [IOException] of the client.
    private static byte[] answer(String request, String coding) throws IOException {
        String[] parts = request.split(" ", 3);
        URI address = URI.create(server.address() + "/api/v1" + parts[1]);
        var connection = (HttpURLConnection) address.toURL().openConnection();
        connection.setReadTimeout(10_000);
        connection.setRequestMethod(parts[0]);
        connection.setRequestProperty("Connection", "close");
        connection.setRequestProperty("Accept-Encoding", coding);
        connection.setRequestProperty(
                "Accept", parts[1].equals("/backups") ? "application/octet-stream" : "*/*");
        if (parts.length > 2) {
            connection.setRequestProperty("Content-Type", "application/json");
            connection.setDoOutput(true);
            connection.getOutputStream().write(parts[2].getBytes(StandardCharsets.UTF_8));
        }
        assertEquals(200, connection.getResponseCode(), request);
        assertEquals("close", connection.getHeaderField("Connection"));
        boolean compressed = "gzip".equals(connection.getContentEncoding());
        try (InputStream in = connection.getInputStream()) {
            return (compressed ? new GZIPInputStream(in) : in).readAllBytes();
        }
    }
}
