package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpRequest.BodyPublishers;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnheededHeadersTest {

    @AutoClose private final TestServer server = new TestServer();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    POST   | /txn       | If-Match            | "9"          | {"success":[{"put":{"key":"a","value":1}}]}
                    POST   | /kv/bulk   | If-None-Match       | *            | {"operations":[{"key":"a","value":1}]}
                    PUT    | /indexes/i | If-None-Match       | "1"          | {"path":"/a"}
                    DELETE | /indexes/i | If-Match            | *            | ''
                    GET    | /kv        | If-Match            | "9"          | ''
                    GET    | /kv        | If-None-Match       | *            | ''
                    PUT    | /kv/a      | Content-Range       | bytes 5-9/10 | {"value":1}
                    PUT    | /kv/a      | If-Unmodified-Since | Sat, 01 Jan 2000 00:00:00 GMT | {"value":1}
                    """)
    void areRefused(String method, String path, String header, String value, String body)
            throws Exception {
        var request =
                server.to(path)
                        .header(header, value)
                        .header("Content-Type", "application/json")
                        .method(method, BodyPublishers.ofString(body));
        Expect.refused(400, "INVALID_REQUEST", header + " is not supported", server.send(request));
        assertEquals(0, server.concord().status().revision());
    }

    @Test
    void aCacheThatRevalidatesAListGetsIt() throws Exception {
        assertEquals(
                200, server.send(server.to("/kv").header("If-None-Match", "\"1\"")).statusCode());
    }

    @Test
    void headGivesTheLengthOfAStreamedAnswer() throws Exception {
        server.put("/kv/a", "{\"value\":1}");
        assertEquals(
                server.get("/kv").body().length(),
                server.send(server.to("/kv").HEAD())
                        .headers()
                        .firstValueAsLong("Content-Length")
                        .orElseThrow());
        assertEquals(200, server.send(server.to("/watch").HEAD()).statusCode());
    }
}
