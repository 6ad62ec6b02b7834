package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Setting;
import concord.core.Settings;
import concord.core.server.EndpointProvider.Endpoint;
import concord.web.http.Answer;
import concord.web.http.Route;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How the server starts, and how it ends.
class HttpEndpointTest {

    private static final String PUT =
            """
            PUT /api/v1/kv/a HTTP/1.1
            Host: test
            Content-Type: application/octet-stream
            Content-Length: 10

            """;

    @Test
    void anAddressInBracketsIsToldToOmitThem() {
        var refused =
                assertThrows(
                        ConcordException.InvalidRequest.class,
                        () -> Settings.parse(Map.of("http.host", "[::1]")));
        assertTrue(refused.toString().contains("without brackets"), refused::toString);
    }

    @Test
    void bringsItsSettingsToALauncher() {
        List<String> names = Settings.known().stream().map(Setting::name).toList();
        assertTrue(names.containsAll(List.of("http.host", "http.port")), names.toString());

        Settings settings = Settings.parse(Map.of("http.port", "0", "http.host", "localhost"));
        assertEquals(0, settings.get(HttpEndpointProvider.PORT));
        assertEquals("127.0.0.1", Settings.defaults().get(HttpEndpointProvider.HOST));
        assertEquals(4000, Settings.defaults().get(HttpEndpointProvider.PORT));
    }

    @Test
    void reportsThePortThatItTook() throws Exception {
        try (TestServer server = new TestServer()) {
            assertTrue(
                    server.address().matches("http://127\\.0\\.0\\.1:[1-9][0-9]*"),
                    server.address());
            assertEquals(200, server.get("/health").statusCode());
        }
    }

    @Test
    void refusesAPortInUseAndSaysWhatToDo() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String message = refusal("127.0.0.1", other.getLocalPort());

            assertTrue(
                    message.startsWith("cannot listen on 127.0.0.1:" + other.getLocalPort() + ": "),
                    message);
            assertTrue(message.matches(".*in use.* by (this|the) process.*"), message);
            assertTrue(message.contains("set http.port to another port"), message);
        }
    }

    @ParameterizedTest
    @CsvSource({
        // 192.0.2.0/24 is for documentation (RFC 5737), so no machine has it.
        "192.0.2.1,cannot listen on 192.0.2.1:0",
        "no-such-host.invalid,http.host is 'no-such-host.invalid'",
    })
    void refusesAHostThatIsNotThisMachine(String host, String message) {
        assertTrue(refusal(host, 0).contains(message), refusal(host, 0));
        assertTrue(refusal(host, 0).contains("http.host"), refusal(host, 0));
    }

    @Test
    void freesThePortWhenItIsClosed() throws Exception {
        String address;
        try (TestServer server = new TestServer()) {
            address = server.address();
        }
        assertThrows(IOException.class, () -> new Wire(address));
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        try (Concord concord = Concord.inMemory();
                Endpoint again = start(concord, "127.0.0.1", port)) {
            assertEquals(address, again.address());
        }
    }

    @Test
    void finishesARequestInProgressBeforeItEnds() throws Exception {
        try (Concord concord = Concord.inMemory();
                Endpoint server = startPatient(concord);
                Wire wire = new Wire(server.address())) {
            sendUpToItsBody(wire);
            var closing = CompletableFuture.runAsync(server::close);
            awaitRefusal(server.address());
            wire.send("0123456789");

            Wire.Received answer = wire.receive();
            assertEquals(200, answer.status());
            assertEquals("close", answer.headers().get("Connection"));
            assertTrue(wire.atEnd());
            closing.get(20, TimeUnit.SECONDS);
        }
    }

    @Test
    @Tag("system")
    void itsLastAnswersByHttp2SayNothingOfTheConnection() throws Exception {
        var begun = new CountDownLatch(1);
        var go = new CountDownLatch(1);
        Route slow =
                Route.get(
                        "/slow",
                        _ -> {
                            begun.countDown();
                            awaitQuietly(go);
                            return Answer.ok(data -> data.flag("slow", true));
                        });
        Settings anyPort = Settings.builder().set(HttpEndpointProvider.PORT, 0).build();
        Endpoint endpoint = HttpEndpoint.start(anyPort, List.of(slow));
        // JDK's client and others cut a stream that has such a header; this one shows it.
        Process curl =
                new ProcessBuilder(
                                "curl",
                                "-si",
                                "--noproxy",
                                "*",
                                "--http2-prior-knowledge",
                                endpoint.address() + "/api/v1/slow")
                        .redirectErrorStream(true)
                        .start();
        begun.await();
        var closing = CompletableFuture.runAsync(endpoint::close);
        awaitRefusal(endpoint.address());
        go.countDown();

        String answer = new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertTrue(answer.startsWith("HTTP/2 200"), answer);
        assertTrue(answer.endsWith("{\"slow\":true}}"), answer);
        assertFalse(answer.contains("connection:"), answer);
        assertEquals(0, curl.waitFor());
        closing.get(20, TimeUnit.SECONDS);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted before it could answer", e);
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void doesNotWaitForIdleClients() throws Exception {
        try (Concord concord = Concord.inMemory()) {
            Endpoint endpoint = startPatient(concord);
            try (Wire idle = new Wire(endpoint.address());
                    Wire used = new Wire(endpoint.address())) {
                used.send("GET /api/v1/health/live HTTP/1.1\nHost: test\n\n");
                assertEquals(200, used.receive().status());

                endpoint.close();
                assertTrue(idle.atEnd());
                assertTrue(used.atEnd());
            }
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    @Tag("long")
    void givesUpOnARequestThatDoesNotEnd() throws Exception {
        TestServer server = new TestServer();
        try (Wire wire = server.wire()) {
            sendUpToItsBody(wire);

            server.close(); // the body may take five minutes
        }
    }

    @Test
    void mayBeClosedTwice() {
        try (Concord concord = Concord.inMemory()) {
            Endpoint endpoint = start(concord, "127.0.0.1", 0);
            endpoint.close();
            endpoint.close();
        }
    }

    /// Starts a server none of whose timeouts ends within a test, so that waiting for one fails it.
    private static Endpoint startPatient(Concord concord) {
        Duration never = Duration.ofHours(1);
        return HttpEndpoint.start(
                Settings.builder().set(HttpEndpointProvider.PORT, 0).build(),
                concord,
                new HttpEndpoint.Timeouts(never, never, never, never, never, never));
    }

    /// Returns when the server reads the body: it asks for it.
    private static void sendUpToItsBody(Wire wire) throws IOException {
        wire.send(PUT.replace("Host: test\n", "Host: test\nExpect: 100-continue\n"));
        assertEquals(100, wire.receive().status());
    }

    private static void awaitRefusal(String address) {
        while (true) {
            try (Wire _ = new Wire(address)) {
                Thread.onSpinWait();
            } catch (IOException e) {
                return;
            }
        }
    }

    private static String refusal(String host, int port) {
        try (Concord concord = Concord.inMemory()) {
            return String.valueOf(
                    assertThrows(
                                    ConcordException.OpenFailed.class,
                                    () -> start(concord, host, port).close())
                            .getMessage());
        }
    }

    private static Endpoint start(Concord concord, String host, int port) {
        Settings settings =
                Settings.builder()
                        .set(HttpEndpointProvider.HOST, host)
                        .set(HttpEndpointProvider.PORT, port)
                        .set(Settings.AUTH_ENABLED, false)
                        .build();
        return new HttpEndpointProvider().start(settings, concord);
    }
}
