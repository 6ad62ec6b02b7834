package concord.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.ServerProcess;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.engine.EngineProvider;
import concord.tls.Base64Advisory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class Base64AdvisoryTest {

    @TempDir Path directory;

    /// Prints what the start would say to each port. It opens none.
    static final class Application {
        public static void main(String[] arguments) {
            for (String host : List.of("127.0.0.1", "0.0.0.0")) {
                for (String clientAuth : List.of("none", "optional", "required")) {
                    Settings settings =
                            TestCertificates.settings(
                                    Path.of(""),
                                    "auth.enabled",
                                    "true",
                                    "http.host",
                                    host,
                                    "tls.client-ca",
                                    "ca.pem",
                                    "tls.client-auth",
                                    clientAuth);
                    try {
                        new HttpEndpointProvider().check(settings);
                    } catch (ConcordException.OpenFailed e) {
                        System.out.println(clientAuth + ": " + e.getMessage());
                    }
                }
            }
            for (String host : List.of("127.0.0.1", "192.0.2.1")) {
                Settings settings =
                        Settings.builder()
                                .member("n1", host, 7000)
                                .set("raft.host", host)
                                .set("cluster.secret", "7c41e0b95ad2486f93b1")
                                .build();
                try {
                    ServiceLoader.load(EngineProvider.class)
                            .findFirst()
                            .orElseThrow()
                            .check(settings);
                } catch (ConcordException.OpenFailed e) {
                    System.out.println("secret: " + e.getMessage());
                }
            }
        }
    }

    private List<String> refusalsWith(String option) throws IOException {
        return linesWith(option).filter(it -> it.contains("CVE-2026-114938")).toList();
    }

    private Stream<String> linesWith(String option) throws IOException {
        String classes =
                String.join(
                        File.pathSeparator,
                        Path.of("target/test-classes").toAbsolutePath().toString(),
                        System.getProperty("jdk.module.path", ""),
                        System.getProperty("java.class.path"));
        Path java = Path.of(System.getProperty("java.home"), "bin/java");
        List<String> line =
                List.of(
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+IgnoreUnrecognizedVMOptions",
                        option,
                        "-cp",
                        classes,
                        Application.class.getName());
        try (ServerProcess run = ServerProcess.run(java, directory, Map.of(), line)) {
            ServerProcess.End end = run.end();
            assertEquals(0, end.code(), end.err());
            return end.out().lines();
        }
    }

    @Test
    @Tag("long")
    void anAffectedJvmAsksNoOtherMachineForACertificate() throws IOException {
        boolean isAffected = !Base64Advisory.isFixedIn(Runtime.version()) && hasAvx512();

        List<String> refusals = refusalsWith("-XX:+UseBASE64Intrinsics");

        assertEquals(
                isAffected
                        ? List.of(
                                "optional: http.host has the address 0.0.0.0",
                                "required: http.host has the address 0.0.0.0",
                                "secret: raft.host is 192.0.2.1")
                        : List.of(),
                refusals.stream().map(it -> it.split(",", 2)[0]).toList());
        refusals.forEach(it -> assertTrue(it.contains("with -XX:-UseBASE64Intrinsics"), it));
    }

    private boolean hasAvx512() throws IOException {
        return linesWith("-XX:+PrintFlagsFinal").anyMatch(it -> it.matches(".* UseAVX += 3 .*"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:-UseBASE64Intrinsics", "-XX:UseAVX=2"})
    @Tag("long")
    void aJvmWithoutTheFaultyCodeOpensEveryPort(String option) throws IOException {
        assertEquals(List.of(), refusalsWith(option));
    }

    /// Helidon would decode the settings of an upgrade with the JDK.
    @Test
    void anUpgradeToHttp2IsIgnored() throws IOException {
        try (var server = new TestServer();
                Wire wire = server.wire()) {
            wire.send(
                    """
                    GET /api/v1/health/live HTTP/1.1
                    Host: localhost
                    Connection: Upgrade, HTTP2-Settings
                    Upgrade: h2c
                    HTTP2-Settings: !

                    """);
            assertEquals(200, wire.receive().status());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "25, false",
        "25.0.4.1, false",
        "25.0.5.0.3, false",
        "25.0.5.1, true",
        "25.0.10, true",
        "26.0.2, false",
        "27.0.1, false",
        "27.0.1.1, true",
        "28, true"
    })
    void eachFeatureReleaseHasItsOwnFirstFix(String version, boolean fixed) {
        assertEquals(fixed, Base64Advisory.isFixedIn(Runtime.Version.parse(version)));
    }
}
