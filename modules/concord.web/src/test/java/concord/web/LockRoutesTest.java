package concord.web;

import static concord.web.Expect.ok;
import static concord.web.Expect.refused;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import concord.core.Put;
import concord.core.Range;
import concord.core.Store;
import concord.core.Value;
import concord.core.recipe.Lock;
import concord.testkit.Await;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class LockRoutesTest {

    private static final String ID = "\"id\":\"0a1b2c3d-0000-4000-8000-00000000000f\"";

    private final TestServer server = new TestServer();
    private final Store store = server.concord().store();

    @AfterEach
    void close() {
        server.close();
    }

    private static JsonNode data(HttpResponse<String> response) {
        assertEquals(200, response.statusCode(), response::body);
        return Value.json(response.body()).json().path("data");
    }

    private void awaitQueue(int length) {
        Await.until(length + " keys", () -> store.count(Range.prefix("locks/")) == length);
    }

    @Test
    void aSlashAtTheEndNamesNoSecondLock() throws Exception {
        data(server.post("/locks/job", "{\"ttl\":100}"));

        assertEquals(400, server.post("/locks/job/", "{\"ttl\":100}").statusCode());
        assertEquals(400, server.get("/locks/job/").statusCode());
    }

    @Test
    void theListHasEachKindOfHoldAndTellsSinceWhen() throws Exception {
        JsonNode grant = data(server.post("/locks/job", "{\"ttl\":100,\"holder\":\"ann\"}"));
        data(server.post("/partitions/relay/heartbeat", "{" + ID + ",\"count\":1,\"ttl\":100}"));
        store.leases().grant(31, Duration.ofHours(1));
        var _ = store.put(Put.of("locks/job/1f", Value.raw(new byte[0])).lease(31));

        JsonNode holds = data(server.get("/holds")).path("holds");

        assertEquals(
                List.of(
                        "lock job 0",
                        "etcd-lock locks/job 1",
                        "member relay 0",
                        "partition relay/0 0"),
                holds.valueStream()
                        .map(it ->
                                it.path("kind").asText()
                                        + " "
                                        + it.path("name").asText()
                                        + " "
                                        + it.path("ahead"))
                        .toList());
        assertEquals(grant.path("token"), holds.path(0).path("token"));
        for (JsonNode hold : holds) {
            JsonNode since = data(server.get("/holds/since?key=" + hold.path("key").asText()));
            assertFalse(Instant.parse(since.path("since").asText()).isAfter(store.now()));
        }
        assertEquals(404, server.get("/holds/since?key=locks/job/none").statusCode());
    }

    @Test
    void threeCallsTakeAFencedLock() throws Exception {
        JsonNode grant = data(server.post("/locks/jobs/7", "{\"ttl\":100,\"holder\":\"ann\"}"));
        JsonNode hold = grant.path("hold");
        String holds = "{\"holds\":[" + hold + "]}";
        String fenced =
                """
                {"compare":[{"key":%s,"target":"create_revision","op":"=","value":%s}],
                 "success":[{"put":{"key":"report","value":1}}]}\
                """
                        .formatted(grant.path("key"), grant.path("token"));

        ok(
                "{\"held\":true,\"holder\":\"ann\",\"token\":"
                        + grant.path("token")
                        + ",\"waiters\":0}",
                server.get("/locks/jobs/7"));
        ok("{\"held\":false,\"waiters\":0}", server.get("/elections/jobs/7"));
        refused(
                409,
                "CONDITION_FAILED",
                "another caller holds 'locks/jobs/7' after a wait of 0 ms; try again, or wait longer",
                server.post("/locks/jobs/7", "{\"ttl\":100,\"wait\":null,\"id\":null}"));
        ok(
                "{\"held\":[" + hold + "],\"lost\":[],\"valid_for_ms\":99000}",
                server.post("/holds/renew", holds));
        assertTrue(data(server.post("/txn", fenced)).path("succeeded").asBoolean());

        ok("{\"released\":[" + hold + "],\"lost\":[]}", server.post("/holds/release", holds));
        ok(
                "{\"held\":[],\"lost\":[" + hold + "],\"valid_for_ms\":0}",
                server.post("/holds/renew", holds));
        assertEquals(false, data(server.post("/txn", fenced)).path("succeeded").asBoolean());
    }

    @Test
    void aCallerWaitsBehindAJavaHolder() throws Exception {
        var grant = new FutureTask<>(() -> server.post("/locks/job", "{\"ttl\":100,\"wait\":100}"));
        long token;
        try (Lock.Held held = hold()) {
            token = held.token();
            Thread.startVirtualThread(grant);
            awaitQueue(2);
        }
        assertTrue(data(grant.get()).path("token").asLong() > token);
    }

    private Lock.Held hold() {
        return store.lock("job", Duration.ofHours(1)).acquire(Duration.ZERO).orElseThrow();
    }

    @Test
    void aWaiterThatDisconnectsLeavesTheQueue() throws Exception {
        URI address = URI.create(server.address());
        String body = "{\"ttl\":3600,\"wait\":300}";
        String request =
                "POST /api/v1/locks/job HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
                        + ("Content-Length: " + body.length() + "\r\n\r\n" + body);
        try (Lock.Held _ = hold()) {
            try (Socket socket = new Socket(address.getHost(), address.getPort())) {
                socket.getOutputStream().write(request.getBytes(UTF_8));
                awaitQueue(2);
            }
            awaitQueue(1);
        }
    }

    @Test
    void aHeartbeatTakesPartitionsAndAcceptsThemBackAsItGaveThem() throws Exception {
        String beat = "{" + ID + ",\"count\":2,\"ttl\":100";
        JsonNode own = data(server.post("/partitions/relay/heartbeat", beat + "}")).path("own");

        assertEquals("partitions/relay/1", own.at("/1/key").asText());
        ok(
                "{\"own\":[],\"give_up\":[" + own.get(1) + "],\"valid_for_ms\":99000}",
                server.post(
                        "/partitions/relay/heartbeat",
                        beat + ",\"leaving\":true,\"released\":[" + own.get(0) + "]}"));
    }

    @Test
    void badInputIsRefusedWithItsCause() throws Exception {
        refused(
                400,
                "INVALID_REQUEST",
                "the id must be a random UUID, since callers with the same id share what they hold; give the caller's name as 'holder'",
                server.post("/locks/job", "{\"ttl\":10,\"id\":\"worker-1\"}"));
        refused(
                400,
                "INVALID_REQUEST",
                "the wait must be from 0 to 300 seconds; to wait longer, repeat the call",
                server.post("/locks/job", "{\"ttl\":10,\"wait\":301}"));
        refused(
                400,
                "INVALID_REQUEST",
                "give the name of a lock or an election",
                server.post("/locks/", "{\"ttl\":10}"));
        refused(
                400,
                "INVALID_REQUEST",
                "one of the holds is malformed; pass the field 'hold' of a grant unchanged",
                server.post("/holds/release", "{\"holds\":[\"config/port@1\"]}"));
        refused(
                400,
                "INVALID_REQUEST",
                "the count of partitions is 0; it must be from 1 to 4096",
                server.post("/partitions/relay/heartbeat", "{" + ID + ",\"count\":0,\"ttl\":10}"));
        assertEquals(0, store.count(Range.all()));
    }
}
