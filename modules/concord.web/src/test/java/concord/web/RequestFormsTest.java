package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Settings;
import concord.core.Value;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Requests in the forms that editors and the libraries of other languages write.
class RequestFormsTest {

    private final TestServer server = TestServer.withoutTime(Settings.defaults());

    @AfterEach
    void stop() {
        server.close();
    }

    private Value stored() {
        return server.concord().store().get("a").orElseThrow().value();
    }

    @Test
    void aBodyMayBeginWithAByteOrderMark() throws Exception {
        server.put("/kv/a", "\ufeff{\"value\":1}");

        assertEquals(Value.of(1), stored());
        Expect.okBegins("{\"entries\":[{\"key\":\"a\"", server.post("/query", "\ufeff{}"));
    }

    @Test
    void numbersAndFlagsMayBeWrittenAsInPython() throws Exception {
        server.put("/kv/a", "{\"value\":1,\"ttl\":60.0}");

        String read = server.get("/kv/a?with_ttl=True").body();
        assertTrue(read.contains("\"ttl\":60"), read);
        Expect.okBegins("{\"entries\":[{\"key\":\"a\"", server.post("/query", "{\"limit\":10.0}"));
        Expect.refused(
                400,
                "INVALID_REQUEST",
                "whole number",
                server.put("/kv/a", "{\"value\":1,\"ttl\":60.5}"));
    }

    @Test
    void base64MayHaveLineEnds() throws Exception {
        server.put("/kv/a", "{\"value\":\"aGVs\\r\\nbG8=\\n\",\"encoding\":\"base64\"}");

        assertEquals(Value.raw("hello".getBytes(StandardCharsets.UTF_8)), stored());
    }

    @ParameterizedTest
    @ValueSource(strings = {"x-UTF-16LE-BOM", "windows-1252"})
    void anotherEncodingIsRefusedWithTheRightOne(Charset charset) throws Exception {
        var body = BodyPublishers.ofString("{\"value\":\"café au lait\"}", charset);

        Expect.refused(
                400,
                "INVALID_REQUEST",
                "save it as UTF-8",
                server.put("/kv/a", "application/json", body));
    }
}
