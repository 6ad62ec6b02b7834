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
    void a_body_may_begin_with_a_byte_order_mark() throws Exception {
        server.put("/kv/a", "\ufeff{\"value\":1}");

        assertEquals(Value.of(1), stored());
        Expect.okBegins("{\"entries\":[{\"key\":\"a\"", server.post("/query", "\ufeff{}"));
    }

    @Test
    void numbers_and_flags_may_be_written_as_in_python() throws Exception {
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
    void base64_may_have_line_ends() throws Exception {
        server.put("/kv/a", "{\"value\":\"aGVs\\r\\nbG8=\\n\",\"encoding\":\"base64\"}");

        assertEquals(Value.raw("hello".getBytes(StandardCharsets.UTF_8)), stored());
    }

    @ParameterizedTest
    @ValueSource(strings = {"x-UTF-16LE-BOM", "windows-1252"})
    void another_encoding_is_refused_with_the_right_one(Charset charset) throws Exception {
        var body = BodyPublishers.ofString("{\"value\":\"café au lait\"}", charset);

        Expect.refused(
                400,
                "INVALID_REQUEST",
                "save it as UTF-8",
                server.put("/kv/a", "application/json", body));
    }
}
