package concord.system.compatibility;

import static concord.system.compatibility.MixedCluster.FOUNDERS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.ServerProcess;
import concord.client.Client;
import concord.core.Amend;
import concord.core.Comparison;
import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Key;
import concord.core.Predicate;
import concord.core.Put;
import concord.core.Query;
import concord.core.Store;
import concord.core.Txn;
import concord.core.TxnResult;
import concord.core.Value;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.recipe.Lock;
import concord.image.Image;
import concord.testkit.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One Java client of this build stays connected while its servers are upgraded from the last
/// release. That release's client then uses them, through its command line.
@Tag("long")
@Tag("system")
@Tag("upgrade")
class ClientUpgradeIT {

    private static final List<String> OPTIONS =
            List.of(
                    "--raft-election-timeout=2s",
                    "--cluster-check-interval=1s",
                    "--metrics-port=http");

    private static final Pattern NO_MISMATCH =
            Pattern.compile("(?m)^concord_state_mismatches_total\\S* 0(\\.0)?$");

    /// Large enough to be compressed.
    private static final Value LARGE = Value.of("compressible ".repeat(500));

    private static final Duration TTL = Duration.ofMinutes(10);

    /// As text, it comes before the limit of [#DUE].
    private static final Value LATER = Value.of("2031-06-01T10:00:00.250Z");

    private static final Query DUE =
            Query.withPrefix("due/")
                    .where(Predicate.field("", Comparison.LESS, Value.of("2031-06-01T10:00:00Z")));

    private static final Txn HALF =
            Txn.of(Put.of("charged", LATER), Put.of("due/later", LATER).when(Condition.ABSENT));

    @TempDir Path directory;

    /// Far above the ids that the cluster chooses.
    private long lastLease = 1_000_000;

    @Test
    void clientsOfBothReleasesWorkThroughAnUpgrade() throws Exception {
        Path old = ReleasedImage.LAST.concord();
        try (MixedCluster cluster = new MixedCluster(directory, OPTIONS)) {
            cluster.form(old);
            try (Client client = connect(cluster, FOUNDERS);
                    Sequence sequence = new Sequence(client.store())) {
                Lock.Held held =
                        new Lock(client.store(), "held", TTL).acquire(Duration.ZERO).orElseThrow();
                Await.until("a write in a session", () -> hasServedAPipeline(cluster));
                use(client, sequence, "old");

                cluster.restart("n1", Image.CONCORD);
                cluster.restart("n2", Image.CONCORD);
                for (String leader : List.of("n3", "n1")) {
                    cluster.transfer(leader);
                    use(client, sequence, "under-" + leader);
                    assertKeysWork(cluster, "under-" + leader);
                    assertRulesAreTheSame(cluster);
                    sequence.pauseFor(() -> assertStatesAreEqual(cluster));
                }
                Txn early = nested("early");
                TxnResult first = client.store().txn(early);

                cluster.restart("n3", Image.CONCORD);
                use(client, sequence, "new");
                assertKeysWork(cluster, "new");
                assertEquals(first, client.store().txn(early));
                assertTrue(held.isHeld());
                held.close();
                sequence.end();
                assertStatesAreEqual(cluster);

                useCommandLine(old, cluster, client);
            }

            assertStatesAreEqual(cluster);

            // Both releases have the same formats.
            cluster.restart("n3", old);
            assertStatesAreEqual(cluster);
        }
    }

    private static Client connect(MixedCluster cluster, List<String> ids) {
        return Client.builder(endpoints(cluster, ids)).timeout(Image.PATIENCE).connect();
    }

    private static String endpoints(MixedCluster cluster, List<String> ids) {
        return ids.stream().map(id -> cluster.http(id).toString()).collect(Collectors.joining(","));
    }

    /// Makes the writes that are no transactions.
    private static void use(Client client, Sequence sequence, String name) {
        sequence.progress();
        Store store = client.store();

        long lease = store.leases().grant(TTL).id();
        var _ = store.put(Put.of(name, Value.of(true)).lease(lease));
        assertEquals(lease, store.leases().keepAlive(lease).id());
        store.leases().revoke(lease);
        assertEquals(Optional.empty(), store.get(name));

        Lock lock = new Lock(store, "job", TTL);
        try (Lock.Held _ = lock.acquire(Duration.ZERO).orElseThrow()) {
            assertEquals(Optional.empty(), lock.acquire(Duration.ZERO));
        }

        var role = new AccessRole("app", List.of(Grant.onPrefix(name, Permission.WRITE)));
        client.roles().put(role);
        assertEquals(Optional.of(role), client.roles().get("app"));
    }

    /// Sends transactions with idempotency keys through each member, and repeats them through the
    /// next. Members with different rules for those keys would end in different states.
    private void assertKeysWork(MixedCluster cluster, String stage) {
        for (int i = 0; i < FOUNDERS.size(); i++) {
            String name = stage + "-" + i;
            try (Client one = connect(cluster, List.of(FOUNDERS.get(i)));
                    Client next = connect(cluster, List.of(FOUNDERS.get((i + 1) % 3)))) {
                assertEquals(one.store().txn(nested(name)), next.store().txn(nested(name)), name);

                var amend = new Amend(Key.of(name), Optional.of(LARGE), Optional.empty(), false);
                Txn amending = Txn.of(amend).once(name + "-amend");
                TxnResult amended = one.store().txn(amending);
                assertEquals(amended, next.store().txn(amending), name);
                assertEquals(2, one.store().get(name).orElseThrow().version(), name);

                long lease = ++lastLease;
                Txn leased = Txn.of(Put.of(name, LARGE).lease(lease)).once(name + "-refused");
                assertThrows(ConcordException.NotFound.class, () -> one.store().txn(leased));
                one.store().leases().grant(lease, TTL);
                assertThrows(ConcordException.NotFound.class, () -> next.store().txn(leased));
            }
        }
    }

    /// A member of either release compares times as times, and undoes a transaction that fails.
    private static void assertRulesAreTheSame(MixedCluster cluster) {
        for (String id : List.of("n1", "n3")) {
            try (Client client = connect(cluster, List.of(id))) {
                Store store = client.store();
                store.put("due/later", LATER);
                assertEquals(0, store.deleteWhere(DUE), id);
                assertThrows(
                        ConcordException.ConditionFailed.class,
                        () -> assertTrue(store.txn(HALF).succeeded()),
                        id);
                assertEquals(Optional.empty(), store.get("charged"), id);
            }
        }
    }

    private static Txn nested(String name) {
        return Txn.of(Txn.of(Put.of(name, LARGE))).once(name);
    }

    /// Without writes, the log grows only by state checks, and each waits for the previous one.
    private static void assertStatesAreEqual(MixedCluster cluster) {
        long last = FOUNDERS.stream().mapToLong(cluster::applied).max().orElseThrow();
        for (String id : FOUNDERS) {
            Await.until("state checks on " + id, () -> cluster.applied(id) >= last + 3);
            String metrics = metrics(cluster, id);
            assertTrue(NO_MISMATCH.matcher(metrics).find(), () -> metrics + cluster.log(id));
        }
    }

    /// Only a client with a session sends pipelines.
    private static boolean hasServedAPipeline(MixedCluster cluster) {
        return FOUNDERS.stream()
                .flatMap(id -> metrics(cluster, id).lines())
                .filter(it -> it.startsWith("concord_grpc_requests_total"))
                .anyMatch(it -> it.contains("Session/Pipeline") && it.contains("\"OK\""));
    }

    private static String metrics(MixedCluster cluster, String id) {
        try (InputStream in = cluster.http(id).resolve("/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void useCommandLine(Path build, MixedCluster cluster, Client client) {
        var environment =
                Map.of("CONCORD_ENDPOINT", endpoints(cluster, FOUNDERS), "CONCORD_TIMEOUT", "1m");
        for (String command :
                List.of(
                        "put greeting hello --if-absent",
                        "txn {\"success\":[{\"put\":{\"key\":\"greeting\",\"value\":\"hi\"}}]}",
                        "lock --wait 0 held true",
                        "role put reader --grant read:greeting")) {
            List<String> words = List.of(command.split(" "));
            ServerProcess.run(build, directory, environment, words).succeed();
        }
        // That client sends a conditional put as a bulk, and expects its outcome.
        List<String> taken = List.of("put", "greeting", "again", "--if-absent");
        try (var put = ServerProcess.run(build, directory, environment, taken)) {
            assertFalse(put.end().err().contains("transaction"), put.end()::toString);
        }
        assertEquals(2, client.store().get("greeting").orElseThrow().version());
        assertTrue(client.roles().get("reader").isPresent());
        try (var get =
                ServerProcess.run(build, directory, environment, List.of("get", "greeting"))) {
            assertEquals("hi", get.end().out().strip());
        }
    }
}
