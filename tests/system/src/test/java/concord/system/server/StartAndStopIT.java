package concord.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.ServerProcess;
import concord.image.HttpApi;
import concord.image.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartAndStopIT {

    @TempDir Path directory;

    @Test
    @Tag("smoke")
    void dataSurvivesARestart() {
        try (ServerProcess server = Image.start(directory);
                HttpApi api = new HttpApi(server.address())) {
            assertEquals(200, api.put("kept/a", "{\"n\":1}").status());
            assertEquals(200, api.put("gone", "1").status());
            assertEquals(200, api.get("kept/a").status());
            assertEquals(200, api.delete("gone").status());
            assertEquals(404, api.get("gone").status());
            assertEquals(0, server.terminate().end().code());
        }
        try (ServerProcess server = Image.start(directory);
                HttpApi api = new HttpApi(server.address())) {
            assertTrue(api.get("kept/a").body().contains("{\"n\":1}"));
            assertEquals(404, api.get("gone").status());
            assertEquals(0, server.terminate().end().code());
        }
    }

    @Test
    void theBannerSaysWhatRunsWhereAndHowItIsStopped() {
        try (ServerProcess server = Image.start(directory)) {
            assertEquals(
                    """
                    Concord VERSION, member n1 of cluster concord
                      data     %s/data
                      listens  http://127.0.0.1:PORT
                      console  http://127.0.0.1:PORT/console
                      stop     Ctrl+C, or SIGTERM to process %d
                    """
                            .formatted(directory.toAbsolutePath(), server.pid()),
                    server.banner()
                            .replaceAll("Concord \\S+,", "Concord VERSION,")
                            .replaceAll("127.0.0.1:\\d+", "127.0.0.1:PORT"));
        }
    }

    /// Not an error: root in a container commonly writes to a volume of the host's user.
    @Test
    @Tag("system")
    void aStartOnTheDataOfAnotherUserWarns() throws IOException {
        Files.setOwner(
                Files.createDirectory(directory.resolve("data")),
                directory
                        .getFileSystem()
                        .getUserPrincipalLookupService()
                        .lookupPrincipalByName("nobody"));
        try (ServerProcess server = Image.start(directory)) {
            server.banner();
            String log = server.terminate().end().err();

            assertTrue(log.contains("stop it, and start it as nobody"), log);
        }
    }

    /// The JVM and gRPC each cache DNS results, controlled by separate properties.
    @Test
    void theAddressOfAnotherMemberIsForgottenWithinSeconds() {
        try (ServerProcess server = Image.start(directory)) {
            server.banner();
            List<String> options =
                    List.of(
                            ProcessHandle.of(server.pid())
                                    .flatMap(process -> process.info().arguments())
                                    .orElseThrow());

            assertTrue(options.contains("-Dsun.net.inetaddr.ttl=5"), options::toString);
            assertTrue(options.contains("-Dnetworkaddress.cache.ttl=5"), options::toString);
        }
    }

    @Test
    void theLogIsOnStderrAndReportsStartAndStop() {
        try (ServerProcess server = Image.start(directory)) {
            server.banner();
            ServerProcess.End end = server.terminate().end();

            List<String> events =
                    end.err()
                            .lines()
                            .map(line ->
                                    line.replaceFirst("^\\S+Z ", "").replaceAll("\\d+ ms", "T"))
                            .toList();
            assertTrue(events.contains("INFO  Member n1 is open after T."), end.err());
            assertEquals(
                    List.of(
                            "INFO  Stopping.",
                            "INFO  Member n1 is closed.",
                            "INFO  Stopped after T."),
                    events.subList(events.size() - 3, events.size()),
                    end.err());
            assertTrue(events.stream().allMatch(event -> event.startsWith("INFO  ")), end.err());
        }
    }

    /// A server that needs more than its limit for the stop ends with another code.
    @Test
    void aServerStopsWithinItsLimitAlsoWithAnOpenConnection() {
        try (ServerProcess server = Image.start(directory);
                HttpApi api = new HttpApi(server.address())) {
            assertEquals(200, api.put("k", "1").status());

            ServerProcess.End end = server.terminate().end();

            assertEquals(0, end.code(), end.err());
        }
    }

    @Test
    void theLauncherMayBeLinkedToFromAnywhere() throws Exception {
        Files.createDirectory(directory.resolve("bin"));
        Path absolute = Files.createSymbolicLink(directory.resolve("absolute"), Image.CONCORD);
        Path relative =
                Files.createSymbolicLink(directory.resolve("bin/concord"), Path.of("../absolute"));
        for (Path link : List.of(relative, absolute)) {
            try (ServerProcess version =
                    ServerProcess.run(link, directory, Map.of(), List.of("version"))) {
                ServerProcess.End end = version.end();
                assertEquals(0, end.code(), end.err());
                assertTrue(end.out().startsWith("Concord "), end.out());
                assertEquals("", end.err());
            }
            Files.delete(link);
        }
    }

    @Test
    void settingsComeFromTheFileTheEnvironmentAndOptions() throws Exception {
        Files.writeString(
                directory.resolve("concord.yaml"), "node.id: file\ncluster: {name: file}\n");
        try (ServerProcess server =
                ServerProcess.run(
                        Image.CONCORD,
                        directory,
                        Map.of("CONCORD_NODE_ID", "variable", "CONCORD_DATA_DIR", "elsewhere"),
                        List.of("start", "--http-port=0", "--data-dir", "ünder/here"))) {
            String banner = server.banner();
            assertTrue(banner.contains(", member variable of cluster file\n"), banner);
            assertTrue(Files.isDirectory(directory.resolve("ünder/here/raft")), banner);
        }
    }
}
