package concord.web;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.WriteOutcome;
import concord.web.http.Route;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Which HTTP status and headers each failure of the store has.
class FailuresTest {

    private static final Map<String, Supplier<RuntimeException>> FAILURES =
            Map.of(
                    "InvalidKey", () -> new ConcordException.InvalidKey("why"),
                    "InvalidRequest", () -> new ConcordException.InvalidRequest("why"),
                    "ValueTooLarge", () -> new ConcordException.ValueTooLarge(2, 1),
                    "Overloaded", () -> new ConcordException.Overloaded("why"),
                    "Unavailable", () -> new ConcordException.Unavailable("why"),
                    "Timeout", () -> ConcordException.Timeout.ofWrite(Duration.ofSeconds(5)),
                    "Damaged", () -> new ConcordException.Damaged("secret"),
                    "Bug", () -> new IllegalStateException("secret"));

    private static final Logger LOG = Logger.getLogger("concord.web");

    private static HttpEndpoint endpoint;
    private static HttpClient client;

    @BeforeAll
    static void serveFailures() {
        List<Route> routes =
                new ArrayList<>(
                        FAILURES.entrySet().stream()
                                .map(failure ->
                                        Route.get(
                                                "/" + failure.getKey(),
                                                _ -> {
                                                    throw failure.getValue().get();
                                                }))
                                .toList());
        concord.web.http.Handler failing =
                exchange -> {
                    var failure = FAILURES.get(exchange.query().text("as").orElseThrow());
                    var known = (ConcordException) requireNonNull(failure).get();
                    throw exchange.query()
                            .text("outcome")
                            .map(WriteOutcome::valueOf)
                            .map(known::withOutcome)
                            .orElse(known);
                };
        routes.add(Route.post("/write", failing, "as", "outcome"));
        routes.add(Route.post("/read", failing, "as", Route.CONSISTENCY));
        Settings settings = Settings.builder().set(HttpEndpointProvider.PORT, 0).build();
        endpoint = HttpEndpoint.start(settings, routes);
        client = HttpClient.newHttpClient();
        LOG.setUseParentHandlers(false); // the bugs below are meant
    }

    @AfterAll
    static void stop() {
        LOG.setUseParentHandlers(true);
        client.close();
        endpoint.close();
    }

    @ParameterizedTest
    @CsvSource({
        "InvalidKey,400,INVALID_KEY,why",
        "InvalidRequest,400,INVALID_REQUEST,why",
        "ValueTooLarge,413,VALUE_TOO_LARGE,value has 2 bytes; at most 1",
        "Overloaded,429,OVERLOADED,why",
        "Unavailable,503,CLUSTER_UNAVAILABLE,why",
        "Timeout,504,TIMEOUT,the write may or may not take effect",
        "Damaged,500,INTERNAL,internal error; for details, search the server log for the"
                + " X-Request-Id of this response",
        "Bug,500,INTERNAL,internal error; for details, search the server log for the X-Request-Id"
                + " of this response",
    })
    void haveAStatusEach(String failure, int status, String code, String message) throws Exception {
        Expect.refused(status, code, message, get(failure));
    }

    @ParameterizedTest
    @CsvSource({
        "InvalidKey,false",
        "ValueTooLarge,false",
        "Overloaded,true",
        "Unavailable,true",
        "Timeout,false",
        "Bug,false",
    })
    void sayWhenToTryAgainWhereThatHelps(String failure, boolean retry) throws Exception {
        assertEquals(
                retry ? List.of("1") : List.of(), get(failure).headers().allValues("Retry-After"));
    }

    @ParameterizedTest
    @CsvSource({
        "write?as=Unavailable,504,UNKNOWN",
        "write?as=Unavailable&outcome=NOT_APPLIED,503,NOT_APPLIED",
        "write?as=Unavailable&outcome=APPLIED,500,APPLIED",
        "write?as=Overloaded,429,NOT_APPLIED",
        "write?as=Overloaded&outcome=UNKNOWN,504,UNKNOWN",
        "read?as=Unavailable,503,NOT_APPLIED",
    })
    void inviteARetryOnlyIfNothingWasWritten(String path, int status, String outcome)
            throws Exception {
        var request = HttpRequest.newBuilder(URI.create(endpoint.address() + "/api/v1/" + path));
        var answer =
                client.send(
                        request.POST(HttpRequest.BodyPublishers.noBody()).build(),
                        BodyHandlers.ofString());
        assertEquals(status, answer.statusCode());
        assertTrue(answer.body().contains("\"outcome\":\"" + outcome), answer::body);
        assertEquals(
                outcome.equals("NOT_APPLIED"),
                answer.headers().firstValue("Retry-After").isPresent());
    }

    @Test
    void sendTheCallerOfAnUnavailableMemberAway() throws Exception {
        try (Wire wire = new Wire(endpoint.address())) {
            wire.send("GET /api/v1/Unavailable HTTP/1.1\nHost: test\n\n");
            assertEquals("close", wire.receive().headers().get("Connection"));
        }
    }

    @Test
    void doNotCloseTheConnection() throws Exception {
        try (Wire wire = new Wire(endpoint.address())) {
            for (int i = 0; i < 2; i++) {
                wire.send("GET /api/v1/Bug HTTP/1.1\nHost: test\n\n");
                assertEquals(500, wire.receive().status());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bug", "Damaged"})
    void internalErrorsGoToTheLogAndNotToTheClient(String failure) throws Exception {
        BlockingQueue<LogRecord> records = new LinkedBlockingQueue<>();
        Handler recorder = recorder(records);
        LOG.addHandler(recorder);
        try {
            HttpResponse<String> answer = get(failure);
            assertFalse(answer.body().contains("secret"));

            LogRecord logged = requireNonNull(records.poll(10, TimeUnit.SECONDS));
            assertEquals(Level.SEVERE, logged.getLevel());
            assertEquals("secret", logged.getThrown().getMessage());
            String id = answer.headers().firstValue("X-Request-Id").orElseThrow();
            assertTrue(logged.getMessage().contains("request " + id), logged::getMessage);
        } finally {
            LOG.removeHandler(recorder);
        }
    }

    private static HttpResponse<String> get(String failure) throws Exception {
        URI uri = URI.create(endpoint.address() + "/api/v1/" + failure);
        return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
    }

    private static Handler recorder(BlockingQueue<LogRecord> records) {
        return new Handler() {
            @Override
            public void publish(LogRecord logRecord) {
                records.add(logRecord);
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
    }
}
