package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import concord.core.Settings;
import concord.core.Value;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class IdentityRoutesTest {

    @Test
    void withoutAuthEverythingIsAllowed() throws Exception {
        try (TestServer server = new TestServer()) {
            Expect.ok(
                    "{\"token\":null,\"grants\":[{\"permissions\":[\"admin\"],\"prefix\":\"\"}]}",
                    server.get("/whoami"));
        }
    }

    @Test
    void aLimitedTokenSeesOnlyItsOwnGrantsAndFolders() throws Exception {
        try (TestServer server =
                new TestServer(Settings.builder().set(Settings.AUTH_ENABLED, true).build())) {
            var access = server.concord().access();
            access.store().put("a/hidden", Value.of(1));
            access.roles().put(new AccessRole("b", List.of(Grant.onPrefix("b/", Permission.READ))));
            String secret = access.tokens().create("reader", List.of("b")).secret();

            String body = get(server, "/whoami", secret).body();
            var data = Value.json(body).json().path("data");
            assertEquals("reader", data.at("/token/name").asText());
            assertEquals(
                    "[{\"permissions\":[\"read\"],\"prefix\":\"b/\"}]",
                    data.path("grants").toString());
            assertFalse(body.contains(secret));
            assertEquals(401, server.get("/whoami").statusCode());
            assertEquals(403, get(server, "/folders", secret).statusCode());
            Expect.ok(
                    "{\"folders\":[],\"entries\":[],\"next_cursor\":null}",
                    get(server, "/folders?prefix=b/&cursor=YQ", secret));
        }
    }

    private static HttpResponse<String> get(TestServer server, String path, String secret)
            throws Exception {
        return server.send(server.to(path).header("X-API-Key", secret));
    }
}
