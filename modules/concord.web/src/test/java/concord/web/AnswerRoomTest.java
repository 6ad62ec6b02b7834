package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Lifetime;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import concord.testkit.Await;
import concord.web.http.Answer;
import concord.web.http.Route;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Unread large responses count against `limits.requests-max-bytes`, which fits two here. They
/// exceed the socket buffers.
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
class AnswerRoomTest {

    private static final int LARGE = 15 << 20;
    private static final long ROOM = 24 << 20;
    private static final String GET =
            "GET /api/v1/kv/large HTTP/1.1\nHost: test\nAccept: application/octet-stream\n\n";
    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration SHORT = Duration.ofMillis(50);
    private static final Duration OFTEN = Duration.ofMillis(10);

    private TestServer server;

    @BeforeEach
    void start() {
        start(NEVER);
    }

    private void start(Duration stall) {
        server =
                TestServer.withStall(
                        Settings.builder()
                                .set(HttpEndpointProvider.REQUESTS_MAX_BYTES, ROOM)
                                .build(),
                        stall);
        for (String key : List.of("large", "other")) {
            server.concord().store().put(key, Value.raw(new byte[LARGE]));
        }
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void awaitTaken(int answers) {
        Await.until("the room is taken", () -> server.heldBytes() >= (long) answers * LARGE);
    }

    private Wire stalled(String request, int number) throws IOException {
        Wire wire = server.wire().send(request);
        awaitTaken(number);
        return wire;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /api/v1/kv?prefix=large HTTP/1.1\nHost: test\n\n",
                "GET /api/v1/kv/large HTTP/1.1\nHost: test\n\n",
                "GET /api/v1/kv/large?with_ttl=true HTTP/1.1\nHost: test\n\n",
                "GET /api/v1/kv/large HTTP/1.1\nHost: test\nAccept: application/octet-stream\n\n",
                "POST /api/v1/kv/bulk/get HTTP/1.1\nHost: test\nContent-Type: application/json\n"
                        + "Content-Length: 18\n\n{\"keys\":[\"large\"]}",
                "POST /api/v1/txn HTTP/1.1\nHost: test\nContent-Type: application/json\n"
                        + "Content-Length: 37\n\n{\"success\":[{\"get\":{\"key\":\"large\"}}]}",
            })
    void isTakenByAnAnswerUntilItIsSentAndHoldsUpOnlyLargeReads(String request) throws Exception {

        try (Wire _ = stalled(GET, 1);
                Wire _ = stalled(request, 2)) {
            assertEquals(200, server.put("/kv/small", "{\"value\":1}").statusCode());
            assertEquals(
                    200,
                    server.put("/kv/medium", "{\"value\":\"" + "x".repeat(1 << 20) + "\"}")
                            .statusCode());
            assertEquals(200, server.get("/kv/small").statusCode());
            Expect.refused(
                    429,
                    "OVERLOADED",
                    "limits.requests-max-bytes",
                    server.get("/kv/other?timeout=50ms"));
        }
        Await.until("the room is free", () -> server.heldBytes() == 0);
    }

    @Test
    void isNeededByLongListsOfLeasesAndOfTheirKeys() throws Exception {
        Store store = server.concord().store();
        long id = store.leases().grant(NEVER).id();
        for (int i = 0; i < 80_000; i++) {
            store.put("key" + i, Value.of(i), Lifetime.lease(id));
            store.leases().grant(NEVER);
        }
        var lists = List.of("/leases?", "/leases?with_keys=true&", "/leases/" + id + "?");
        try (Wire _ = stalled(GET, 1);
                Wire _ = stalled(GET, 2)) {
            for (String list : lists) {
                assertEquals(429, server.get(list + "timeout=50ms").statusCode(), list);
            }
        }
        for (String list : lists) {
            assertTrue(server.get(list + "timeout=20s").body().endsWith("}]}}"), list);
        }
    }

    @Test
    void isAwaitedByALargeRead() throws Exception {

        try (Wire first = stalled(GET, 1);
                Wire _ = stalled(GET, 2);
                Wire third = server.wire().send(GET)) {
            assertEquals(LARGE, first.receive().body().length());
            assertEquals(LARGE, third.receive().body().length());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {GET, "GET /api/v1/kv?prefix=large HTTP/1.1\nHost: test\n\n"})
    void isTakenFromAClientThatHasStoppedReading(String request) throws Exception {
        server.close();
        start(SHORT);
        try (Wire _ = stalled(request, 1);
                Wire second = server.wire().send(request)) {
            second.awaitText("HTTP/1.1 200 ");
            try (Wire third = server.wire().send(GET)) {
                assertEquals(LARGE, third.receive().body().length());
            }
        }
    }

    @Test
    void isSharedByWatchersThatDoNotRead() throws Exception {
        server.close();
        start(SHORT);
        String watch = "GET /api/v1/watch?key=large&from_revision=1 HTTP/1.1\nHost: test\n\n";
        try (Wire first = stalled(watch, 1);
                Wire second = server.wire().send(watch)) {
            second.awaitText("data: ");
            assertTrue(first.receiveAll().length() < LARGE);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE /api/v1/kv/large?return_previous=true HTTP/1.1\nHost: test\n\n",
                "PUT /api/v1/kv/large?return_previous=true HTTP/1.1\nHost: test\n"
                        + "Content-Type: application/octet-stream\nContent-Length: 1\n\n1",
            })
    void isTakenByWhatAWriteReturns(String request) throws Exception {

        try (Wire _ = stalled(GET, 1);
                Wire write = stalled(request, 2)) {
            write.awaitText("HTTP/1.1 200 ");
        }
        Await.until("the room is free", () -> server.heldBytes() == 0);
    }

    @Test
    void anAnswerThatIsReadLateIsWhole() throws Exception {
        server.close();
        start(SHORT);
        try (Wire slow = server.wire()) {
            slow.send("GET /api/v1/kv/large HTTP/1.1\nHost: test\n\n");
            awaitTaken(1);
            Wire.Received answer = slow.receive();
            assertEquals(200, answer.status());
            assertTrue(answer.body().endsWith("\"version\":1}}"));
        }
    }

    @Test
    void isGivenBackWhenTheClientDoesNotReadForLong() throws Exception {
        var held = new CountDownLatch(1);
        Route route =
                Route.get(
                        "/large",
                        exchange -> {
                            exchange.hold(2 * ROOM);
                            held.countDown();
                            return Answer.bytes(ByteBuffer.allocate((int) (2 * ROOM)));
                        });
        HttpEndpoint endpoint =
                HttpEndpoint.start(
                        Settings.builder().set(HttpEndpointProvider.PORT, 0).build(),
                        List.of(route),
                        new HttpEndpoint.Timeouts(NEVER, NEVER, SHORT, OFTEN));
        try (Wire slow = new Wire(endpoint.address())) {
            slow.send("GET /api/v1/large HTTP/1.1\nHost: test\n\n");
            held.await();
            Await.until("the room is free", () -> endpoint.heldBytes() == 0);
        } finally {
            endpoint.close();
        }
    }
}
