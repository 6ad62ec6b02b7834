package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Settings;
import concord.web.http.Answer;
import concord.web.http.Exchange;
import concord.web.http.Route;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Idle and slow connections.
class IdleConnectionsTest {

    private static final Duration NEVER = Duration.ofHours(1);
    private static final Duration SHORT = Duration.ofSeconds(1);
    private static final Duration OFTEN = Duration.ofMillis(10);

    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch done = new CountDownLatch(1);

    @Test
    void areClosedButNotDuringARequest() throws Exception {
        Settings settings = Settings.builder().set(HttpEndpointProvider.PORT, 0).build();
        List<Route> routes =
                List.of(Route.get("/long", this::answerWhenDone), Route.get("/", _ -> answer()));
        HttpEndpoint endpoint =
                HttpEndpoint.start(
                        settings, routes, new HttpEndpoint.Timeouts(SHORT, SHORT, SHORT, OFTEN));
        try (Wire busy = new Wire(endpoint.address())) {
            busy.send("GET /api/v1/long HTTP/1.1\nHost: test\n\n");
            asked.await();
            try (Wire idle = new Wire(endpoint.address())) {
                idle.send("GET /api/v1/ HTTP/1.1\nHost: test\n\n");
                assertEquals(200, idle.receive().status());

                // The other one has been without a sign of life for longer than this one.
                assertTrue(idle.atEnd());
            }
            done.countDown();
            assertEquals(200, busy.receive().status());
        } finally {
            done.countDown();
            endpoint.close();
        }
    }

    @Test
    @Tag("long")
    void areClosedWhenTheHeadersOfARequestDoNotEnd() throws Exception {
        var timeouts = new HttpEndpoint.Timeouts(NEVER, SHORT, NEVER, OFTEN);
        assertCut(timeouts, "GET /api/v1/ HTTP/1.1\nHost: test\n", "X-More: 1\n");
    }

    @Test
    @Tag("long")
    void areClosedWhenTheBodyOfARequestDoesNotEnd() throws Exception {
        var timeouts = new HttpEndpoint.Timeouts(NEVER, NEVER, SHORT, OFTEN);
        assertCut(
                timeouts,
                "GET /api/v1/body HTTP/1.1\nHost: test\nContent-Length: 1000000\n\n",
                "x");
    }

    @Test
    @Tag("long")
    void areClosedWhenABodyThatNoRouteReadsDoesNotEnd() throws Exception {
        var timeouts = new HttpEndpoint.Timeouts(NEVER, NEVER, SHORT, OFTEN);
        assertCut(timeouts, "GET /api/v1/ HTTP/1.1\nHost: test\nContent-Length: 1000000\n\n", "x");
    }

    @Test
    @Tag("long")
    void areClosedWhenABodyThatNoRouteReadsDoesNotCome() throws Exception {
        Settings settings = Settings.builder().set(HttpEndpointProvider.PORT, 0).build();
        HttpEndpoint endpoint =
                HttpEndpoint.start(
                        settings,
                        List.of(Route.get("/", _ -> answer())),
                        new HttpEndpoint.Timeouts(NEVER, NEVER, SHORT, OFTEN));
        try (Wire wire = new Wire(endpoint.address())) {
            wire.send("GET /api/v1/ HTTP/1.1\nHost: test\nContent-Length: 1\n\n");
            assertEquals(200, wire.receive().status());
            assertTrue(wire.atEnd());
        } finally {
            endpoint.close();
        }
    }

    /// Asserts that a trickling client is disconnected while another client is not.
    private static void assertCut(HttpEndpoint.Timeouts timeouts, String beginning, String more)
            throws Exception {
        Settings settings = Settings.builder().set(HttpEndpointProvider.PORT, 0).build();
        List<Route> routes =
                List.of(
                        Route.get("/", _ -> answer()),
                        Route.get("/body", it -> answer(it.body(1_000_000))));
        HttpEndpoint endpoint = HttpEndpoint.start(settings, routes, timeouts);
        try (Wire slow = new Wire(endpoint.address());
                Wire other = new Wire(endpoint.address())) {
            slow.send(beginning);
            assertThrows(
                    SocketException.class,
                    () -> {
                        for (int i = 0; i < 1000; i++) { // fewer than headers may have
                            slow.send(more);
                            Thread.sleep(5);
                        }
                    });
            other.send("GET /api/v1/ HTTP/1.1\nHost: test\n\n");
            assertEquals(200, other.receive().status());
        } finally {
            endpoint.close();
        }
    }

    private static Answer answer(byte[] body) {
        return Answer.ok(data -> data.number("bytes", body.length));
    }

    private Answer answerWhenDone(Exchange exchange) {
        asked.countDown();
        try {
            done.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("the request was cut", e);
        }
        return answer();
    }

    private static Answer answer() {
        return Answer.ok(data -> data.flag("done", true));
    }
}
