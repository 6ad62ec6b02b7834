package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.core.Settings;
import concord.testkit.Await;
import concord.tls.KeyedCertificate;
import concord.web.http.Answer;
import concord.web.http.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Real TLS handshakes: protocols offered and clients admitted.
@Tag("long")
class ListenerTlsTest {

    private static final TestCertificates OURS = new TestCertificates();
    private static final TestCertificates STRANGE = new TestCertificates();

    /// Returns the client's certificate subject.
    private static final Route WHO =
            Route.get(
                    "/who",
                    it ->
                            Answer.ok(json ->
                                    json.text("client", it.clientSubject().orElse("nobody"))));

    private static final String NOBODY = "200 {\"status\":\"ok\",\"data\":{\"client\":\"nobody\"}}";

    @TempDir Path directory;

    @BeforeEach
    void write() throws IOException {
        TestCertificates.write(directory, OURS.server());
        Files.writeString(directory.resolve("clients.pem"), OURS.pem());
    }

    private HttpEndpoint start(String... more) {
        return HttpEndpoint.start(TestCertificates.settings(directory, more), List.of(WHO));
    }

    private HttpEndpoint asking(String clientAuth) {
        return start(
                "tls.client-ca",
                directory.resolve("clients.pem").toString(),
                "tls.client-auth",
                clientAuth);
    }

    /// Returns the identity that the server sees for a client.
    private static String who(HttpEndpoint server, @Nullable KeyedCertificate own)
            throws Exception {
        try (TlsWire wire = new TlsWire(server.address(), OURS.trusting(own))) {
            return wire.get("/who").replaceFirst(".*\"client\":\"(.*)\".*", "$1");
        }
    }

    private static Consumer<SSLParameters> only(String protocol) {
        return parameters -> parameters.setProtocols(new String[] {protocol});
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void bothVersionsAreSpokenAndManyRequestsOnOneConnection(String version) throws Exception {
        try (HttpEndpoint server = start();
                TlsWire wire = new TlsWire(server.address(), OURS.trusting(null), only(version))) {
            assertEquals("https", server.address().replaceFirst(":.*", ""));
            assertEquals(version, wire.protocol());
            for (int i = 0; i < 3; i++) {
                assertEquals(NOBODY, wire.get("/who"));
            }
        }
    }

    @Test
    void keysOfRsaAreAsGood() throws Exception {
        TestCertificates.write(directory, OURS.rsaServer());
        try (HttpEndpoint server = start()) {
            for (String version : List.of("TLSv1.2", "TLSv1.3")) {
                try (TlsWire wire =
                        new TlsWire(server.address(), OURS.trusting(null), only(version))) {
                    assertEquals(NOBODY, wire.get("/who"));
                }
            }
        }
    }

    /// The JDK disables these versions by default and OpenSSL may too, so the test sends a raw
    /// ClientHello.
    @ParameterizedTest
    @CsvSource({"0301, TLS 1.0", "0302, TLS 1.1"})
    void olderVersionsAreRefused(String version, String name) throws Exception {
        try (HttpEndpoint server = start()) {
            assertEquals(
                    "15030300020246",
                    ClientHello.answer(server.address(), version, "c02fc030c013c014002f"),
                    name + " is answered with the fatal alert protocol_version");
        }
    }

    @Test
    void weakSuitesAreRefused() throws Exception {
        TestCertificates.write(directory, OURS.rsaServer());
        String cbc = "c027c028c013c014"; // forward secrecy, but CBC
        String noSecrecy = "009c009d003c002f"; // key exchange by RSA alone
        String finiteFields = "009e009f"; // DHE
        try (HttpEndpoint server = start()) {
            for (String suites : List.of(cbc, noSecrecy, finiteFields)) {
                assertEquals(
                        "15030300020228",
                        ClientHello.answer(server.address(), "0303", suites),
                        "the fatal alert handshake_failure");
            }
            assertTrue(
                    ClientHello.answer(server.address(), "0303", cbc + "c02f").startsWith("16"),
                    "a strong one among them is taken");
        }
    }

    @Test
    void theProtocolOfTheApplicationIsAgreedOn() throws Exception {
        try (HttpEndpoint server = start();
                TlsWire wire =
                        new TlsWire(
                                server.address(),
                                OURS.trusting(null),
                                it ->
                                        it.setApplicationProtocols(
                                                new String[] {"none", "http/1.1"}))) {
            assertEquals("http/1.1", wire.applicationProtocol());
            assertEquals(NOBODY, wire.get("/who"));
        }
    }

    @Test
    void withoutAnAuthorityOfClientsNoneIsAskedFor() throws Exception {
        try (HttpEndpoint server = start()) {
            assertEquals("nobody", who(server, OURS.client("app")));
        }
        try (HttpEndpoint server = asking("none")) {
            assertEquals("nobody", who(server, OURS.client("app")));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"required", ""})
    void clientsNeedACertificateWhenItIsRequired(String clientAuth) throws Exception {
        try (HttpEndpoint server = asking(clientAuth)) {
            assertEquals("CN=app", who(server, OURS.client("app")));
            assertThrows(IOException.class, () -> who(server, null));
            assertThrows(IOException.class, () -> who(server, OURS.server()), "not for a client");
            assertEquals("CN=other", who(server, OURS.client("other")));
        }
    }

    @Test
    void aFailedHandshakeIsLoggedOnceWithAddressSubjectAndReason() throws Exception {
        try (LogLines log = LogLines.of("concord.web");
                HttpEndpoint server = asking("required")) {
            KeyedCertificate stranger = STRANGE.client("app");
            for (int i = 0; i < 3; i++) {
                assertThrows(IOException.class, () -> who(server, stranger));
            }
            assertThrows(IOException.class, () -> who(server, null));
            try (Wire plain = new Wire(server.address())) {
                plain.send("GET / HTTP/1.1\n\n");
                Await.until("all are logged", () -> log.lines().size() >= 3);
            }
            List<String> lines = log.lines();
            assertEquals(3, lines.size(), lines::toString);
            assertTrue(
                    lines.stream()
                            .allMatch(it ->
                                    it.matches(
                                            "WARNING TLS handshake with 127.0.0.1:\\d+ on port \\d+ failed: .+")),
                    lines::toString);
            assertTrue(
                    lines.stream().anyMatch(it -> it.matches(".*CN=.?app.*PKIX.*")),
                    lines::toString);
        }
    }

    @Test
    void clientsMayHaveACertificateWhenItIsOptional() throws Exception {
        try (HttpEndpoint server = asking("optional")) {
            assertEquals("CN=app", who(server, OURS.client("app")));
            assertEquals("nobody", who(server, null));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"required", "optional"})
    void anUntrustedClientCertificateIsRefused(String clientAuth) throws Exception {
        Instant past = Instant.parse("2025-03-01T00:00:00Z");
        try (HttpEndpoint server = asking(clientAuth)) {
            // A JDK client sends its certificate only if the server names its CA, so both CAs have
            // the same name but different keys.
            assertRefused(server, STRANGE.client("app"));
            assertRefused(server, OURS.client("app", past));
            assertEquals("CN=app", who(server, OURS.client("app")));
        }
    }

    /// TLS 1.2 fails in the handshake. TLS 1.3 fails afterwards, and the close may arrive before
    /// the alert.
    private static void assertRefused(HttpEndpoint server, KeyedCertificate own) throws Exception {
        for (String version : List.of("TLSv1.2", "TLSv1.3")) {
            SSLContext context = OURS.trusting(own);
            assertThrows(
                    IOException.class,
                    () -> {
                        try (TlsWire wire = new TlsWire(server.address(), context, only(version))) {
                            wire.get("/who");
                        }
                    });
        }
    }

    @Test
    void plainHttpIsCutWithoutAffectingOthers() throws Exception {
        try (HttpEndpoint server = start();
                TlsWire other = new TlsWire(server.address(), OURS.trusting(null))) {
            for (int i = 0; i < 3; i++) {
                try (Wire wire = new Wire(server.address())) {
                    wire.send("GET /api/v1/who HTTP/1.1\nHost: test\n\n");
                    Await.until("the end", () -> isCut(wire));
                }
                assertEquals(NOBODY, other.get("/who"));
            }
        }
    }

    private static boolean isCut(Wire wire) {
        try {
            return wire.atEnd();
        } catch (IOException e) {
            return true; // reset
        }
    }

    @Test
    void aCloseFinishesRequestsInProgressOverTlsToo() throws Exception {
        HttpEndpoint server = start();
        try (TlsWire idle = new TlsWire(server.address(), OURS.trusting(null))) {
            assertEquals(NOBODY, idle.get("/who"));
            server.close();
            assertThrows(IOException.class, () -> idle.get("/who"));
        }
    }

    @Test
    void largeValuesComeAndGoWhole() throws Exception {
        Settings settings = TestCertificates.settings(directory);
        try (TestServer server = new TestServer(settings, OURS.trusting(null))) {
            String value = "x".repeat(5_000_000);
            assertEquals(
                    200, server.put("/kv/large", "{\"value\":\"" + value + "\"}").statusCode());
            assertTrue(server.get("/kv/large").body().contains(value));
        }
    }

    @ParameterizedTest
    @CsvSource({"tls.min-version, 1.3", "tls.cipher-suites, TLS_AES_128_GCM_SHA256"})
    void theOlderVersionCanBeTurnedOff(String setting, String value) throws Exception {
        try (HttpEndpoint server = start(setting, value)) {
            assertEquals("nobody", who(server, null));
            assertThrows(
                    IOException.class,
                    () -> new TlsWire(server.address(), OURS.trusting(null), only("TLSv1.2")));
        }
    }

    @Test
    void aListOfSuitesOnlyNarrowsTheOffer() throws Exception {
        String listed = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
        String weak = "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA";
        try (HttpEndpoint server = start("tls.cipher-suites", listed + ", " + weak)) {
            connectWith(server, listed);
            assertThrows(IOException.class, () -> connectWith(server, weak));
            assertThrows(
                    IOException.class,
                    () -> connectWith(server, "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"));
        }
        assertThrows(ConcordException.InvalidRequest.class, () -> start("tls.cipher-suites", weak));
    }

    private static void connectWith(HttpEndpoint server, String suite) throws Exception {
        new TlsWire(
                        server.address(),
                        OURS.trusting(null),
                        it -> it.setCipherSuites(new String[] {suite}))
                .close();
    }

    @Test
    void onlyAllowedNamesOfTheAuthorityAreAdmitted() throws Exception {
        String ca = directory.resolve("clients.pem").toString();
        try (HttpEndpoint server = start("tls.client-ca", ca, "tls.allowed-cn", "ada,bob")) {
            assertEquals("CN=bob", who(server, OURS.client("bob")));
            assertThrows(IOException.class, () -> who(server, OURS.client("bobby")));
            assertThrows(IOException.class, () -> who(server, STRANGE.client("bob")));
        }
        assertThrows(ConcordException.InvalidRequest.class, () -> start("tls.allowed-cn", "ada"));
    }
}
