package concord.system.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.ServerProcess;
import concord.image.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A server runs on one machine, and a stranger on another tries each of its ports.
///
/// In a start, `NAME=VALUE` is a variable, `$IP` is the server's address, and `$IMAGE` stands for
/// the variables of the container. `-Dclosed.launcher=` tests another build.
@Tag("long")
@Tag("system")
class ClosedByDefaultIT {

    private static final String CONCORD =
            System.getProperty("closed.launcher", Image.CONCORD.toString());

    private static final Map<String, String> SHORTHANDS =
            Map.of(
                    "$MEMBER", "--raft-host=0.0.0.0 --cluster-members=n1@$IP:7000",
                    "$TLS", "--tls-cert=$CERTS/server.pem --tls-key=$CERTS/server-key.pem",
                    "$URLS", "--listen-client-urls=http://0.0.0.0:2379");

    private static final int METRICS = 9568;

    /// A line of bash that succeeds if the port at `$URL` admits the stranger.
    private record Attempt(String name, List<Integer> ports, String line) {}

    private static final List<Attempt> ATTEMPTS =
            List.of(
                    new Attempt(
                            "http",
                            List.of(4000, METRICS),
                            "curl -fsk $URL/api/v1/kv | grep -q entries"),
                    new Attempt("grpc", List.of(4000), CONCORD + " list --endpoint $URL"),
                    new Attempt(
                            "etcd",
                            List.of(2379),
                            "curl -fsk $URL/v3/kv/range -d '{\"key\":\"YQ==\"}'"),
                    new Attempt(
                            "raft",
                            List.of(2380, 7000),
                            "exec 3<>/dev/tcp/$IP/$PORT && printf 'CONCORD\\1' >&3 && head -c 7 <&3 | grep -aq CONCORD"));

    @TempDir static Path certificates;
    private static Namespace server;
    private static Namespace stranger;

    @TempDir Path directory;

    @BeforeAll
    static void linkTwoMachines() throws IOException {
        server = new Namespace();
        stranger = new Namespace();
        server.linkTo(stranger);
        Image.concord(certificates, "cert", "generate").succeed();
    }

    @AfterAll
    static void removeThem() {
        server.close();
        stranger.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    start --http-host=0.0.0.0 | auth.enabled to true
                    start --http-host=:: | auth.enabled to true
                    start CONCORD_HTTP_HOST=$IP | auth.enabled to true
                    start --http-host=0.0.0.0 $TLS | auth.enabled to true
                    start --http-host=0.0.0.0 $TLS --tls-client-ca=$CERTS/ca.pem --tls-client-auth=optional | auth.enabled to true
                    start --etcd-port=2379 --etcd-host=127.0.0.1,$IP | auth.enabled to true
                    start $TLS --tls-client-ca=$CERTS/ca.pem --etcd-urls=http://$IP:2379 | auth.enabled to true
                    start $IMAGE | CONCORD_AUTH_ENABLED=true
                    start $IMAGE CONCORD_AUTH_ENABLED= | auth.enabled is empty
                    start $IMAGE CONCORD_ROOT_TOKEN= | CONCORD_ROOT_TOKEN
                    start $IMAGE CONCORD_AUTH_ENABLED=true CONCORD_TLS_CERT= CONCORD_TLS_KEY= | tls.cert is empty
                    start $IMAGE CONCORD_AUTH_ENABLED=true CONCORD_CLUSTER_MEMBERS= | cluster.members is empty
                    start $MEMBER | cluster.secret-file
                    start $MEMBER --auth-enabled=true --raft-tls-self-signed=true | cluster.secret-file
                    start $MEMBER CONCORD_CLUSTER_SECRET= | cluster.secret is empty
                    etcd $URLS CONCORD_HTTP_PORT=4000 CONCORD_HTTP_HOST=0.0.0.0 | auth.enabled to true
                    etcd --listen-client-urls=http://127.0.0.1:2379 CONCORD_ETCD_URLS=http://$IP:2379 | auth.enabled to true
                    etcd CONCORD_ETCD_HOST=0.0.0.0 | auth.enabled to true
                    """)
    void aMissingSettingStopsTheStartAndNamesTheCure(String start, String cure) throws IOException {
        try (ServerProcess process = launch(start)) {
            assertFalse(opens(process), () -> "it admits " + admitted(start));
            String error = process.end().err();
            assertTrue(error.contains(cure), error);
        }
        assertFalse(Files.exists(directory.resolve("data/raft")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    doctor $IMAGE | auth.enabled to true
                    doctor --etcd-port=2379 --etcd-host=$IP | auth.enabled to true
                    doctor $IMAGE CONCORD_ROOT_TOKEN=short | 32 to 256
                    doctor $MEMBER | cluster.secret-file
                    """)
    @Tag("packaging")
    void doctorSaysTheSame(String command, String cure) throws IOException {
        try (ServerProcess process = launch(command)) {
            ServerProcess.End end = process.end();
            assertEquals(1, end.code(), end::toString);
            assertTrue(end.out().contains(cure), end.out());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "start",
                "etcd",
                "start --config=$ROOT/deploy/debian/concord.yaml --data-dir=data",
                "start $IMAGE CONCORD_ROOT_TOKEN=$SECRET --etcd-port=2379 --etcd-host=0.0.0.0",
                "start $IMAGE CONCORD_AUTH_ENABLED=true $MEMBER CONCORD_CLUSTER_SECRET=$SECRET",
                "start $MEMBER CONCORD_CLUSTER_SECRET=$SECRET --raft-insecure=true",
                "start $IMAGE $TLS --tls-client-ca=$CERTS/ca.pem --etcd-port=2379 --etcd-host=$IP",
                "etcd $IMAGE $URLS CONCORD_ROOT_TOKEN=$SECRET"
            })
    void aServerThatStartsAdmitsNoStranger(String start) throws IOException {
        assertEquals(List.of(), admittedBy(start));
    }

    /// Each runs as a cluster of one, which finds itself by its address.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "docker/compose.yaml",
                "kubernetes/concord.yaml",
                "kubernetes/autopilot.yaml"
            })
    @Tag("packaging")
    void aManifestIsClosedAsItComes(String file) throws IOException {
        StringBuilder start = new StringBuilder("start $IMAGE");
        ContainerFilesTest.variables("deploy/" + file)
                .forEach((name, value) -> start.append(" " + name + "=" + value));
        start.append(" --node-id=n1 CONCORD_RAFT_ADVERTISE=$IP:7000 --cluster-dns-name=$IP");
        start.append(
                " --cluster-bootstrap-expect=1 --backup-dir="
                        + Files.createDirectory(directory.resolve("backups")));

        assertEquals(List.of(), admittedBy(start.toString()));
    }

    @Test
    @Tag("packaging")
    void debiansSampleIsClosedWithAllItsLines() throws IOException {
        String sample =
                ContainerFilesTest.text("deploy/debian/concord.yaml")
                        .replaceAll("(?m)^# ((auth|node|raft|cluster)\\.)", "$1")
                        .replace("/etc/concord/", "")
                        .replace("127.0.0.1", "0.0.0.0");
        Files.writeString(directory.resolve("concord.yaml"), sample);
        Files.writeString(directory.resolve("cluster.secret"), ContainerFilesTest.PASSWORD);

        assertEquals(List.of(), admittedBy("start --data-dir=data --cluster-members=n1@$IP:7000"));
    }

    @Test
    void aClosedStoreStaysClosedWhateverItsMemberSays() throws IOException {
        String start = "start $IMAGE --etcd-port=2379 --etcd-host=0.0.0.0 --auth-enabled=";

        assertEquals(List.of(), admittedBy(start + "true"));
        assertEquals(List.of(), admittedBy(start + "false"));
        assertEquals(
                List.of(),
                admittedBy("etcd $URLS --name=n1 --data-dir=data --initial-cluster-token=concord"));
    }

    /// These also show that the stranger's attempts can succeed.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    start $IMAGE CONCORD_AUTH_ENABLED=false | grpc:4000 http:4000
                    start $MEMBER --raft-insecure=true | raft:7000
                    etcd $URLS | etcd:2379
                    etcd $IMAGE $URLS | etcd:2379
                    """)
    @Tag("packaging")
    void whatTheOperatorHasOpenedIsOpen(String start, String expected) throws IOException {
        assertEquals(List.of(expected.split(" ")), admittedBy(start));
    }

    private List<String> admittedBy(String start) throws IOException {
        try (ServerProcess process = launch(start)) {
            assertTrue(opens(process), () -> process.end().err());
            List<String> admitted = admitted(start);
            process.terminate().end();
            return admitted;
        }
    }

    private static boolean opens(ServerProcess process) {
        try {
            return !process.banner().isEmpty();
        } catch (IllegalStateException exited) {
            return false;
        }
    }

    /// Tries each port beyond loopback on which the server's machine listens.
    private static List<String> admitted(String start) {
        List<String> admitted = new ArrayList<>();
        for (String listener : server.run("ss -Hltn 'not src 127.0.0.1'").out().lines().toList()) {
            int port = Integer.parseInt(ContainerFilesTest.found(":(\\d+) ", listener).group(1));
            String scheme = start.contains("$TLS") && port != METRICS ? "https" : "http";
            String target =
                    "IP=%s PORT=%d URL=%s://%1$s:%2$d; ".formatted(server.address(), port, scheme);
            var attempts = ATTEMPTS.stream().filter(it -> it.ports.contains(port)).toList();
            assertFalse(attempts.isEmpty(), "an unknown port: " + listener);
            attempts.stream()
                    .filter(it -> stranger.run(target + it.line).code() == 0)
                    .forEach(it -> admitted.add(it.name + ":" + port));
        }
        return admitted.stream().sorted().toList();
    }

    private ServerProcess launch(String start) throws IOException {
        String line = start;
        for (Map.Entry<String, String> shorthand : SHORTHANDS.entrySet()) {
            line = line.replace(shorthand.getKey(), shorthand.getValue());
        }
        line =
                line.replace("$IP", server.address())
                        .replace("$CERTS", certificates.resolve("certs").toString())
                        .replace("$ROOT", Image.ROOT.toAbsolutePath().toString())
                        .replace("$SECRET", ContainerFilesTest.PASSWORD);
        List<String> command = new ArrayList<>(List.of(CONCORD));
        Map<String, String> environment = new HashMap<>();
        for (String word : line.split(" ", -1)) {
            if (word.equals("$IMAGE")) {
                Pattern.compile("(CONCORD_\\w+)=/?(\\S+)")
                        .matcher(
                                ContainerFilesTest.text("deploy/docker/Dockerfile")
                                        .replaceAll("#.*", ""))
                        .results()
                        .forEach(it -> environment.put(it.group(1), it.group(2)));
            } else if (word.startsWith("CONCORD_")) {
                environment.put(word.split("=", 2)[0], word.split("=", 2)[1]);
            } else {
                command.add(word);
            }
        }
        ProcessBuilder process = ServerProcess.prepare(server.inside(command));
        process.environment().remove("CONCORD_METRICS_PORT"); // the namespace has all ports free
        process.environment().putAll(environment);
        return ServerProcess.start(process.directory(directory.toFile()));
    }
}
