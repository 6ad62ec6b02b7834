package concord.system.server;

import static concord.system.server.InProcess.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import concord.core.Concord;
import concord.core.Store;
import concord.core.Value;
import concord.testkit.FreePorts;
import concord.testkit.TestCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The survivor of a lost majority, through every way in and with authentication.
@Tag("system")
class SurvivorIT {

    private static final String ROOT = " --user root:secret";

    @TempDir Path directory;

    private final String port = "" + FreePorts.find(1).getFirst();
    private final String address = "http://127.0.0.1:" + port;

    @Test
    void itHandsOutItsDataAlsoAfterARestart() throws Exception {
        try (TestCluster cluster =
                TestCluster.of(3)
                        .set("http.port", port)
                        .set("etcd.port", "0")
                        .set("metrics.port", "http")
                        .start(directory)) {
            Concord survivor = cluster.member("n1");
            String token = survivor.access().tokens().create("ada", List.of("admin")).secret();
            Files.writeString(directory.resolve("token"), token);
            List<String> urls = survivor.serve();
            etcdctl(urls).run("user add root:secret");
            etcdctl(urls).run("user add guest:secret");
            etcdctl(urls).run("auth enable");
            Store store = survivor.store();
            IntStream.range(0, 50).forEach(i -> store.put("k" + i, Value.of(i)));
            cluster.crash("n2");
            cluster.crash("n3");
            assertHandsOut(urls, token);

            cluster.stop("n1");
            survivor = cluster.restart("n1");
            assertEquals(50, survivor.status().keys());
            urls = survivor.serve();
            assertHandsOut(urls, token);

            Files.createFile(cluster.directory("n1").resolve("forced"));
            try (HttpClient http = HttpClient.newHttpClient()) {
                var health = HttpRequest.newBuilder(URI.create(etcdUrl(urls) + "/health")).build();
                assertSays(
                        "--force-new-cluster has no effect",
                        http.send(health, HttpResponse.BodyHandlers.ofString()).body());
            }
        }
    }

    private void assertHandsOut(List<String> urls, String token) throws Exception {
        InProcess concord = new InProcess(directory);
        String server = " --token-file token --endpoint " + address;
        Etcdctl etcd = etcdctl(urls);
        assertMarked(concord.run(0, "backup create" + server));
        assertMarked(concord.run(0, "backup create downloads" + server));
        assertSays("Z_incomplete.backup", concord.run(0, "backup list" + server));

        etcd.run("snapshot save etcd.db" + ROOT);
        assertMarked(concord.run(0, "backup verify etcd.db" + server));
        assertMarked(concord.run(0, "snapshot restore etcd.db --data-dir " + UUID.randomUUID()));
        assertSays(
                "permission denied",
                assertThrows(
                                AssertionError.class,
                                () -> etcd.run("snapshot save no.db --user guest:secret"))
                        .toString());
        assertSays("\"count\":50", etcd.run("get k --prefix --consistency s -w json" + ROOT));
        assertSays("n3", etcd.run("member list" + ROOT));
        assertSays("the majority is lost", etcd.run("endpoint status" + ROOT));

        try (HttpClient http = HttpClient.newHttpClient()) {
            var request =
                    HttpRequest.newBuilder(URI.create(address + "/api/v1/backups"))
                            .header("Accept", "application/octet-stream")
                            .POST(HttpRequest.BodyPublishers.noBody());
            var body = HttpResponse.BodyHandlers.discarding();
            assertEquals(401, http.send(request.build(), body).statusCode());
            var response =
                    http.send(request.header("Authorization", "Bearer " + token).build(), body);
            assertSays("Z_incomplete.backup", response.headers().toString());
        }
    }

    private static void assertMarked(String said) {
        assertSays("50 keys", said);
        assertSays("may lack acknowledged writes", said);
    }

    private Etcdctl etcdctl(List<String> urls) {
        return new Etcdctl(directory, "--endpoints " + etcdUrl(urls));
    }

    private String etcdUrl(List<String> urls) {
        return urls.stream().filter(it -> !it.contains(port)).findAny().orElseThrow();
    }
}
