package concord.system.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.ServerProcess;
import concord.image.HttpApi;
import concord.image.Image;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The image under limits, variables and signals that it has not chosen.
@Tag("long")
@Tag("system")
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("operations")
class SurroundingsIT {

    @TempDir Path directory;

    private final List<Integer> ports = FreePorts.find(4);
    private final String endpoint = "http://127.0.0.1:" + ports.getFirst();
    private final List<SocketChannel> flood = new ArrayList<>();

    /// Runs a line of the shell, which knows the image's `concord` and the server.
    private ServerProcess sh(String line) {
        ProcessBuilder shell =
                ServerProcess.prepare(List.of("sh", "-c", line)).directory(directory.toFile());
        shell.environment().remove("LC_ALL");
        shell.environment()
                .putAll(
                        Map.of(
                                "PATH",
                                Image.CONCORD.getParent() + ":" + System.getenv("PATH"),
                                "CONCORD_ENDPOINT",
                                endpoint,
                                "CONCORD_TIMEOUT",
                                "1m",
                                "CONCORD_HTTP_PORT",
                                ports.getFirst().toString()));
        return ServerProcess.start(shell);
    }

    private ServerProcess server(String line) {
        ServerProcess server = sh(line);
        server.banner();
        return server;
    }

    private void flood(int port) throws IOException {
        for (int i = 0; i < 1100; i++) {
            SocketChannel socket = SocketChannel.open();
            flood.add(socket);
            socket.configureBlocking(false);
            socket.setOption(StandardSocketOptions.SO_LINGER, 0);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        }
    }

    private void ebb() throws IOException {
        for (SocketChannel socket : flood) {
            socket.close();
        }
    }

    private static long descriptors(ServerProcess server) {
        try (Stream<Path> open = Files.list(Path.of("/proc/" + server.pid() + "/fd"))) {
            return open.count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void awaitPut() {
        try (HttpApi api = new HttpApi(URI.create(endpoint))) {
            Await.until("a put", () -> api.put("after", "1").status() == 200);
        }
    }

    @Test
    void connectionsToEveryPortLeaveDescriptorsForTheLog() throws Exception {
        try (ServerProcess server =
                        server(
                                "ulimit -n 1024; exec concord start --raft-port %1$s --cluster-members n1@127.0.0.1:%1$s --etcd-port %2$s --metrics-port %3$s"
                                        .formatted(ports.get(1), ports.get(2), ports.get(3)));
                HttpApi api = new HttpApi(URI.create(endpoint))) {
            assertEquals(200, api.put("before", "1").status());

            for (int port : ports) {
                flood(port);
            }
            Await.until("the flood", () -> descriptors(server) > 500);

            for (int i = 0; i < 100; i++) {
                assertEquals(200, api.put("during", "1").status());
                assertTrue(descriptors(server) < 850, descriptors(server) + " descriptors");
            }
            ebb();
            awaitPut();
            String log = server.terminate().end().err();
            assertTrue(log.contains("The limit of 1024 open files leaves a port"), log);
        }
    }

    @Test
    void thePortOutlivesATimeWithoutDescriptors() throws Exception {
        try (ServerProcess server = server("exec concord start")) {
            awaitPut();
            long few = descriptors(server) + 20;
            sh("prlimit --nofile=%s: --pid %s".formatted(few, server.pid())).succeed();

            flood(ports.getFirst());
            Await.until("the flood", () -> descriptors(server) >= few - 3);
            ebb();

            awaitPut();
        }
    }

    @Test
    void aServerWhoseLogIsNotReadServesAndStops() {
        // The sleep holds the pipe open, and dd fills it.
        String fill = "dd if=/dev/zero of=log bs=1 oflag=nonblock 2>/dev/null";
        sh("mkfifo log").succeed();
        try (ServerProcess reader = sh("exec sleep 170 <log");
                ServerProcess server = server("exec concord start --log-level debug 2>log")) {
            sh(fill).end();

            awaitPut();

            assertEquals(0, server.terminate().end().code());
            assertTrue(reader.isAlive());
        }
    }

    @Test
    void aZoneACollectorAndACommaChangeNothing() {
        try (ServerProcess _ =
                server(
                        "TZ=Asia/Kathmandu JAVA_TOOL_OPTIONS=-XX:+UseSerialGC exec concord start --data-dir 'orders, ${eu} ' --raft-port %1$s --cluster-members n1@127.0.0.1:%1$s"
                                .formatted(ports.get(1)))) {
            sh("JAVA_TOOL_OPTIONS=-XX:+UseG1GC concord put a 1").succeed();

            String head = sh("curl -si $CONCORD_ENDPOINT/api/v1/kv/a").end().out();
            assertTrue(head.lines().anyMatch(it -> it.matches("Date: .* GMT")), head);
        }
    }

    @Test
    void theProgramOfALockHasItsCallersEnvironment() {
        try (ServerProcess _ = server("exec concord start --audit-enabled true")) {
            String print = "concord lock job sh -c 'echo ${LC_ALL-unset}'";

            assertEquals("unset\nPOSIX\n", sh(print + "; LC_ALL=POSIX " + print).end().out());
            sh("concord lock job concord audit verify").succeed();
        }
    }

    private void awaitPlaces(int count) {
        Await.until(
                count + " places",
                () -> sh("concord export - --prefix locks/").end().out().lines().count() == count);
    }

    @Test
    void aWaiterLeavesAtASignalAndOtherwiseOutlastsAnOutage() {
        try (ServerProcess server = server("exec concord start");
                ServerProcess holder = sh("exec concord lock --ttl 10m job sleep 170")) {
            awaitPlaces(1);
            try (ServerProcess impatient = sh("exec concord lock --ttl 10m job true")) {
                awaitPlaces(2);
                assertEquals(new ServerProcess.End(143, "", ""), impatient.terminate().end());
                awaitPlaces(1);
            }
            // The outage outlasts the TTL and the timeout, which must leave time to join the queue.
            try (ServerProcess waiter =
                    sh("exec concord lock --ttl 5s --timeout 15s job echo ran")) {
                awaitPlaces(2);
                server.kill().end();
                try (ServerProcess _ = server("sleep 18; exec concord start")) {
                    holder.terminate().end();

                    assertEquals("ran\n", waiter.end().out());
                }
            }
        }
    }
}
