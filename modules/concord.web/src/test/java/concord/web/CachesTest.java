package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import concord.core.Settings;
import concord.core.Value;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Caches must serve neither stale values nor another caller's data.
class CachesTest {

    private static String told(HttpResponse<String> answer) {
        return answer.headers().firstValue("Cache-Control").orElse("none");
    }

    @Test
    void answersAreNotCachedByDefault() throws Exception {
        try (TestServer server = new TestServer()) {
            server.concord().store().put("a", Value.of(1));
            for (String path :
                    List.of(
                            "/kv?prefix=a",
                            "/kv/a?with_ttl=true",
                            "/kv/a/ttl",
                            "/kv/absent",
                            "/status",
                            "/health",
                            "/health/ready",
                            "/openapi.json",
                            "/nothing",
                            "/kv/" + "a".repeat(10_000))) {
                assertEquals("no-store", told(server.get(path)), path);
            }
            assertEquals("no-store", told(server.post("/query", "{}")));
        }
    }

    @Test
    void mayAskWhetherAValueIsStillRight() throws Exception {
        try (TestServer server = new TestServer()) {
            server.concord().store().put("a", Value.of(1));
            HttpResponse<String> first = server.get("/kv/a");
            assertEquals("private, no-cache", told(first));

            String etag = first.headers().firstValue("ETag").orElseThrow();
            HttpResponse<String> again =
                    server.send(server.to("/kv/a").header("If-None-Match", etag));
            assertEquals(304, again.statusCode());
            assertEquals("private, no-cache", told(again));
        }
    }

    @Test
    void keepNoValueThatWasShownToAToken() throws Exception {
        Settings settings = Settings.builder().set(Settings.AUTH_ENABLED, true).build();
        try (TestServer server = new TestServer(settings)) {
            server.concord().store().put("a", Value.of(1));
            String token =
                    server.concord().access().tokens().create("a", List.of("viewer")).secret();
            var answer = server.send(server.to("/kv/a").header("X-API-Key", token));
            assertEquals(200, answer.statusCode());
            assertEquals("no-store", told(answer));
        }
    }
}
