package concord.system.compatibility;

import static concord.system.compatibility.MixedCluster.FOUNDERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.client.Client;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Range;
import concord.image.Image;
import concord.system.packaging.Namespace;
import concord.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clusters of the last release that listen beyond loopback are upgraded under load.
@Tag("long")
@Tag("system")
@Tag("upgrade")
class NetworkUpgradeIT {

    private static final String SECRET = "7c41e0b95ad2486f93b1";
    private static final String ROOT_TOKEN = "5f0d2c8e41b7a9630e5d8c1b4a7f2e96";

    @TempDir Path directory;

    @Test
    void aClosedClusterNeedsNoStepAndThenStaysClosed() throws Exception {
        try (Namespace network = new Namespace();
                MixedCluster cluster = in(network)) {
            Map<String, String> variables = cluster.variables();
            variables.put("CONCORD_AUTH_ENABLED", "true");
            variables.put("CONCORD_ROOT_TOKEN", ROOT_TOKEN);
            variables.put("CONCORD_CLUSTER_SECRET", SECRET);
            cluster.form(ReleasedImage.LAST.concord());
            try (Client root = connect(cluster, "n1", ROOT_TOKEN)) {
                Await.until(
                        "the root token", () -> MixedCluster.succeeds(() -> root.status().ready()));
            }

            try (Callers callers = load(cluster, ROOT_TOKEN)) {
                roll(cluster, callers, FOUNDERS);

                variables.put("CONCORD_AUTH_ENABLED", "false");
                cluster.restart("n3", Image.CONCORD);
                assertClosed(cluster);
                assertNoOutage(cluster, callers, ROOT_TOKEN);
            }
        }
    }

    @Test
    void anOpenClusterKeepsItsTwoSettingsAndCanThenBeClosed() throws Exception {
        try (Namespace network = new Namespace();
                MixedCluster cluster = in(network)) {
            Map<String, String> variables = cluster.variables();
            variables.put("CONCORD_AUTH_ENABLED", "false");
            variables.put("CONCORD_RAFT_INSECURE", "true");
            cluster.form(ReleasedImage.LAST.concord());
            String admin;
            try (Client anyone = cluster.connect("n1")) {
                admin = anyone.tokens().create("owner", List.of("admin")).secret();
            }

            try (Callers callers = load(cluster, admin)) {
                // Without the settings, a member refuses to start, and the others go on.
                assertEquals(0, cluster.stop("n1"));
                variables.clear();
                assertRefuses(cluster, "auth.enabled to false");
                variables.put("CONCORD_AUTH_ENABLED", "false");
                assertRefuses(cluster, "raft.insecure: true");
                variables.put("CONCORD_RAFT_INSECURE", "true");
                cluster.start("n1", Image.CONCORD);
                roll(cluster, callers, List.of("n2", "n3"));
                try (Client anyone = cluster.connect("n1")) {
                    assertTrue(anyone.store().count(Range.all()) > 0);
                }

                variables.put("CONCORD_AUTH_ENABLED", "true");
                variables.put("CONCORD_CLUSTER_SECRET", SECRET);
                roll(cluster, callers, FOUNDERS);
                variables.remove("CONCORD_RAFT_INSECURE");
                variables.put("CONCORD_RAFT_TLS_SELF_SIGNED", "true");
                roll(cluster, callers, FOUNDERS);
                assertClosed(cluster);
                assertNoOutage(cluster, callers, admin);
            }
        }
    }

    private MixedCluster in(Namespace network) {
        network.linkToThisProcess();
        return new MixedCluster(
                directory, List.of("--cluster-check-interval=1s"), Optional.of(network));
    }

    private static Callers load(MixedCluster cluster, String token) {
        return new Callers(cluster.running().stream().map(cluster::http).toList(), token);
    }

    private static Client connect(MixedCluster cluster, String id, String token) {
        return Client.builder(cluster.http(id).toString())
                .token(token)
                .timeout(MixedCluster.CALL_LIMIT)
                .connect();
    }

    /// Restarts these members with this build.
    private static void roll(MixedCluster cluster, Callers callers, List<String> ids)
            throws IOException {
        for (String id : ids) {
            cluster.restart(id, Image.CONCORD);
            callers.awaitProgress();
        }
    }

    private static void assertRefuses(MixedCluster cluster, String cure) throws IOException {
        cluster.launch("n1", Image.CONCORD);
        assertFalse(cluster.becomesReady("n1"));
        cluster.awaitExit("n1");
        assertTrue(cluster.log("n1").contains(cure), cluster.log("n1"));
    }

    private static void assertClosed(MixedCluster cluster) throws IOException {
        for (String id : cluster.running()) {
            assertFalse(cluster.answersPlaintext(id), id);
            try (Client stranger = cluster.connect(id)) {
                assertThrows(
                        ConcordException.Unauthorized.class,
                        () -> stranger.tokens().create("mine", List.of("admin")));
            }
        }
    }

    private static void assertNoOutage(MixedCluster cluster, Callers callers, String token)
            throws InterruptedException {
        Set<String> lost = new HashSet<>(callers.end());
        IO.println("upgraded beyond loopback: " + callers);
        assertEquals(List.of(), callers.failuresOfTheClient());
        try (Client client = connect(cluster, "n1", token);
                Stream<Entry> entries = client.store().stream(Range.all().withoutValues())) {
            entries.forEach(entry -> lost.remove(entry.key().text().orElseThrow()));
        }
        assertEquals(Set.of(), lost);
    }
}
