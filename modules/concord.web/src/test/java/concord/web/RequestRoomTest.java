package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Range;
import concord.core.Settings;
import concord.testkit.Await;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// `limits.requests-max-bytes`, set here to fit one request of the maximum size.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RequestRoomTest {

    private static final int LARGEST = 1 << 20;
    private static final int LARGE = 800_000;
    private static final String RAW = "application/octet-stream";

    private TestServer server;

    @BeforeEach
    void start() {
        start(Duration.ofHours(1));
    }

    private void start(Duration stall) {
        server =
                TestServer.withStall(
                        Settings.builder()
                                .set(Settings.VALUE_MAX_BYTES, (long) LARGEST)
                                .set(HttpEndpointProvider.REQUESTS_MAX_BYTES, (long) LARGEST)
                                .build(),
                        stall);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private HttpResponse<String> put(String key, int bytes) throws Exception {
        return server.put("/kv/" + key, RAW, BodyPublishers.ofByteArray(new byte[bytes]));
    }

    private boolean isTaken(int bytes) {
        try {
            return put("tried", bytes).statusCode() == 200;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /// Sends a large body except its last byte and waits until the server holds it. Retries if a
    /// probing request took the budget first.
    private Wire sendAlmost() throws Exception {
        while (true) {
            Wire wire = server.wire();
            wire.send("PUT /api/v1/kv/held HTTP/1.1\nHost: test\nContent-Type: " + RAW)
                    .send("\nContent-Length: " + LARGE + "\n\n")
                    .send(new byte[LARGE - 1]);
            for (int i = 0; i < 20; i++) {
                if (!isTaken(LARGE)) {
                    return wire;
                }
            }
            wire.close();
        }
    }

    @Test
    void aRequestIsRefusedWhenOthersTakeTheRoom() throws Exception {
        try (Wire wire = sendAlmost()) {
            for (int bytes : List.of(LARGE, LARGEST)) {
                HttpResponse<String> answer = put("refused", bytes);
                Expect.refused(429, "OVERLOADED", "limits.requests-max-bytes", answer);
                assertEquals("1", answer.headers().firstValue("Retry-After").orElseThrow());
            }
            assertTrue(server.concord().store().get("refused").isEmpty());
            assertEquals(200, put("small", 1_000).statusCode());

            wire.send(new byte[1]);
            assertEquals(200, wire.receive().status());
        }
        assertEquals(200, put("now", LARGEST).statusCode());
    }

    private Wire stall(int bytes) throws Exception {
        long before = server.heldBytes();
        Wire wire = server.wire();
        wire.send("PUT /api/v1/kv/held HTTP/1.1\nHost: test\nContent-Type: " + RAW)
                .send("\nContent-Length: " + bytes + "\n\n")
                .send(new byte[bytes - 1]);
        Await.until("it is held", () -> server.heldBytes() == before + bytes);
        return wire;
    }

    @Test
    void smallRequestsPassWhileLargeOnesTakeAllTheRoom() throws Exception {
        try (Wire _ = stall(LARGEST / 2);
                Wire _ = stall(LARGEST / 2 + HttpEndpoint.ENVELOPE_BYTES)) {
            assertEquals(200, put("tiny", 10).statusCode());
            assertEquals(200, put("small", 60_000).statusCode());
        }
    }

    @Test
    void anUploadThatHasStoppedGivesWay() throws Exception {
        server.close();
        start(Duration.ofMillis(50));
        try (Wire stopped = stall(LARGE)) {
            Await.until("another is taken", () -> isTaken(LARGE));
            assertTrue(stopped.atEnd());
        }
    }

    @Test
    void theRoomOfADisconnectedClientIsReleased() throws Exception {
        sendAlmost().close();
        Await.until("the room is free", () -> isTaken(LARGEST));
    }

    @Test
    void aRefusedRequestReleasesItsRoom() throws Exception {
        for (int i = 0; i < 3; i++) {
            assertEquals(413, put("refused", LARGEST + 1).statusCode());
            assertEquals(400, server.put("/kv/a", "{".repeat(LARGE)).statusCode());
            assertEquals(400, put("a?unknown=1", LARGE).statusCode());
        }
        assertEquals(200, put("now", LARGEST).statusCode());
    }

    @Test
    void manyGetInOneAfterTheOtherWhenTheyTryAgain() throws Exception {
        AtomicInteger refused = new AtomicInteger();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> all = new ArrayList<>();
            for (int i = 0; i < 16; i++) {
                String key = "many/" + i;
                all.add(
                        threads.submit(() -> {
                            for (int status = 0; status != 200; ) {
                                status = put(key, LARGEST).statusCode();
                                assertTrue(status == 200 || status == 429, "status " + status);
                                refused.addAndGet(status == 429 ? 1 : 0);
                            }
                            return null;
                        }));
            }
            for (Future<?> one : all) {
                one.get();
            }
        }
        IO.println(refused + " of many were refused");
        assertEquals(16, server.concord().store().count(Range.prefix("many/")));
        assertEquals(200, put("now", LARGEST).statusCode());
    }
}
