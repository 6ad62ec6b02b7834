package concord.telemetry.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Key;
import concord.core.Lifetime;
import concord.core.Role;
import concord.core.Settings;
import concord.core.Status;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.audit.AuditCounts;
import concord.core.recipe.Claim;
import concord.core.recipe.Lock;
import concord.core.spi.Arrival;
import concord.core.spi.Event;
import concord.core.spi.RequestObserver;
import concord.core.spi.StoreMemory;
import concord.core.spi.Surroundings;
import concord.core.spi.TraceContext;
import concord.core.spi.Vitals;
import io.prometheus.client.exporter.common.TextFormat;
import java.io.IOException;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Metric names and values.
class MetricsTest {

    private static final int CALLS_A_SECOND = 5;
    private static final String SLOWED = "concord_auth_failures_total{reason=\"slowed\",}";
    private static final InetSocketAddress CLIENT = new InetSocketAddress("192.0.2.1", 9);

    private final Metrics metrics = new Metrics(false);
    private final Concord concord =
            Concord.inMemory(
                    Settings.builder()
                            .set(Settings.AUTH_ENABLED, true)
                            .set(Settings.TOKEN_RATE, CALLS_A_SECOND)
                            .set(MetricsProvider.ENABLED, false)
                            .build(),
                    List.of(metrics),
                    new Surroundings() {
                        @Override
                        public Optional<String> rootToken() {
                            return Optional.of("0123456789abcdef0123456789abcdef");
                        }

                        @Override
                        public long nanoTime() {
                            return 0; // so nobody's pause is ever over
                        }
                    });

    @AfterEach
    void close() {
        concord.close();
    }

    private static String scrape(Metrics metrics) throws IOException {
        StringWriter writer = new StringWriter();
        metrics.write(writer, TextFormat.CONTENT_TYPE_004);
        return writer.toString();
    }

    /// The value of a sample, or 0 if it is missing.
    private double value(String sample) throws IOException {
        return scrape(metrics)
                .lines()
                .filter(line -> line.startsWith(sample + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(sample.length() + 1)))
                .findFirst()
                .orElse(0);
    }

    private static String operation(String name, String consistency, String result) {
        return "{operation=\""
                + name
                + "\",consistency=\""
                + consistency
                + "\",result=\""
                + result
                + "\",}";
    }

    @Test
    @Timeout(60)
    void locksAreCountedByTheFirstSegmentOfTheirNames() throws Exception {
        Lock lock = new Lock(concord.store(), "order/4711", Duration.ofHours(1));
        String order = "{kind=\"lock\",name=\"order\",";
        lock.acquire(Duration.ZERO).orElseThrow().close();
        Lock.Held held = lock.acquire(Duration.ZERO).orElseThrow();
        assertEquals(Optional.empty(), lock.acquire(Duration.ZERO));
        assertTrue(scrape(metrics).contains("concord_lock_losses_total" + order + "} 0"));

        Thread waiter =
                Thread.startVirtualThread(
                        () -> lock.acquire(Duration.ofHours(1)).orElseThrow().close());
        awaitValue("concord_lock_waiters" + order + "}", 1);
        concord.store().delete(Claim.list(concord.store(), "").getFirst().entry().key());
        waiter.join();
        awaitValue("concord_lock_losses_total" + order + "}", 1);
        held.close();

        assertEquals(3, value("concord_lock_attempts_total" + order + "outcome=\"acquired\",}"));
        assertEquals(1, value("concord_lock_attempts_total" + order + "outcome=\"busy\",}"));
        assertEquals(4, value("concord_lock_wait_seconds_count" + order + "}"));
        assertEquals(3, value("concord_lock_hold_seconds_count" + order + "}"));
        assertEquals(0, value("concord_lock_waiters" + order + "}"));
        assertFalse(scrape(metrics).contains("order/4711"));
    }

    @Test
    void theHoldersAndWaitersOfAllClientsAreCounted() throws Exception {
        Store store = concord.store();
        String job = "{kind=\"lock\",name=\"job\",}";
        long holder = store.leases().grant(Duration.ofHours(1)).id();
        store.put("locks/job/holder", "a", Lifetime.lease(holder));
        for (String key :
                List.of(
                        "locks/job/b",
                        "locks/job/c",
                        "locks/job/7/d",
                        "rwlocks/job/1r",
                        "rwlocks/job/2r",
                        "rwlocks/job/3w",
                        "semaphores/job/a",
                        "shedlock/job",
                        "partitions/job/0",
                        "partitions/job/member-1")) {
            store.put(key, "", Lifetime.ttl(Duration.ofHours(1)));
        }

        assertEquals(2, value("concord_lock_holders" + job));
        assertEquals(2, value("concord_lock_queued" + job));
        assertEquals(2, value("concord_lock_holders{kind=\"read-lock\",name=\"job\",}"));
        assertEquals(1, value("concord_lock_queued{kind=\"write-lock\",name=\"job\",}"));
        assertEquals(1, value("concord_lock_holders{kind=\"partition\",name=\"job\",}"));
        assertEquals(1, value("concord_lock_holders{kind=\"semaphore\",name=\"job\",}"));
        assertEquals(1, value("concord_lock_holders{kind=\"shedlock\",name=\"job\",}"));
        assertFalse(scrape(metrics).contains("kv.list"), "a scrape is no operation");

        // A waiter expires, a holder releases, and the next holder expires.
        store.touch("locks/job/c", Duration.ofMillis(1));
        awaitValue("concord_lock_queued" + job, 1);
        store.leases().revoke(holder);
        store.touch("locks/job/b", Duration.ofMillis(1));
        awaitValue("concord_lock_holders" + job, 1);
        awaitValue("concord_lock_expiries_total" + job, 1);
        assertEquals(0, value("concord_lock_queued" + job));
        assertEquals(1, value("concord_lock_expiries_total" + job));
    }

    @Test
    void anInstanceWhoseWorkFailsIsCounted() throws Exception {
        String problems = "concord_lock_problems{kind=\"election\",}";
        assertEquals(0, value(problems));
        try (var candidacy =
                concord.store()
                        .election("boss", Duration.ofHours(1))
                        .nominate("a", _ -> {}, () -> {})) {
            candidacy.whileLeader(_ -> {
                throw new IllegalStateException("expected by the test");
            });
            awaitValue(problems, 1);
        }
        assertEquals(0, value(problems));
    }

    /// The test's timeout ends the wait.
    private void awaitValue(String sample, double expected) throws Exception {
        while (value(sample) != expected) {
            Thread.sleep(1);
        }
    }

    @Test
    void everyReadIsCountedAndSomeAreTimed() throws Exception {
        int threads = 4;
        int each = 25 * OperationMetrics.SAMPLED;
        try (ExecutorService executor = Executors.newFixedThreadPool(threads)) {
            for (int i = 0; i < threads; i++) {
                executor.execute(() -> {
                    for (int n = 0; n < each; n++) {
                        concord.store().get("absent");
                    }
                });
            }
        }
        String labels = operation("kv.get", "strong", "ok");
        assertEquals(threads * each, value("concord_operations_total" + labels));
        double timed = value("concord_operation_duration_seconds_count" + labels);
        assertTrue(timed > 25 && timed < 400, () -> timed + " were timed, not about 100");
    }

    @Test
    void writesAreTimedEach() throws Exception {
        for (int i = 0; i < 100; i++) {
            concord.store().put("k", Value.of(i));
        }
        String labels = operation("kv.put", "none", "ok");
        assertEquals(100, value("concord_operations_total" + labels));
        assertEquals(100, value("concord_operation_duration_seconds_count" + labels));
        assertEquals(
                100,
                value(
                        "concord_operation_duration_seconds_bucket"
                                + labels.replace("\",}", "\",le=\"+Inf\",}")));
        assertTrue(value("concord_operation_duration_seconds_sum" + labels) > 0);
    }

    @Test
    void failuresAreCountedByCode() throws Exception {
        concord.store().touch("absent", Duration.ofSeconds(1));
        assertThrows(ConcordException.class, () -> concord.store().get(Key.of("k"), 99));
        assertEquals(
                1, value("concord_operations_total" + operation("kv.touch", "none", "not_found")));
        assertEquals(
                1,
                value(
                        "concord_operations_total"
                                + operation("kv.get", "strong", "invalid_request")));
        var read = concord.store().reading(Consistency.LEADER);
        read.get("k");
        assertEquals(1, value("concord_operations_total" + operation("kv.get", "leader", "ok")));
    }

    @Test
    void refusedCallersAreCounted() throws Exception {
        Arrival arrival = Arrival.from(Arrival.Entrance.HTTP, CLIENT, TraceContext.NONE);
        assertThrows(
                ConcordException.Unauthorized.class,
                () -> concord.spi().admit(Optional.of("ccd_secret"), arrival));
        var viewer = concord.access().tokens().create("v", List.of("viewer"));
        var store = concord.spi().admit(Optional.of(viewer.secret()), arrival).store();
        assertThrows(ConcordException.Forbidden.class, () -> store.put("secret", Value.of(1)));
        assertEquals(1, value("concord_auth_failures_total{reason=\"unauthorized\",}"));
        assertEquals(1, value("concord_auth_failures_total{reason=\"forbidden\",}"));
        assertEquals(0, value(SLOWED));
        assertFalse(scrape(metrics).contains("secret"));
    }

    @Test
    void aRateLimitedTokenIsNotCountedAsAFailedLogin() throws Exception {
        Arrival arrival = Arrival.from(Arrival.Entrance.HTTP, CLIENT, TraceContext.NONE);
        String secret = concord.access().tokens().create("v", List.of("viewer")).secret();
        for (int i = 0; i < CALLS_A_SECOND; i++) {
            concord.spi().admit(Optional.of(secret), arrival);
        }
        assertThrows(
                ConcordException.Overloaded.class,
                () -> concord.spi().admit(Optional.of(secret), arrival));
        String overloaded =
                "concord_operations_total" + operation("auth.login", "none", "overloaded");
        assertEquals(1, value(overloaded));
        assertEquals(0, value(SLOWED));
        for (int i = 0; i < 10; i++) { // what an address has at once
            assertThrows(
                    ConcordException.Unauthorized.class,
                    () -> concord.spi().admit(Optional.empty(), arrival));
        }
        assertThrows(
                ConcordException.Overloaded.class,
                () -> concord.spi().admit(Optional.empty(), arrival));
        assertEquals(2, value(overloaded));
        assertEquals(1, value(SLOWED));
    }

    /// A member may wait for its peers indefinitely, and alerts must see that.
    @Test
    void aMemberThatIsNotOpenYetIsNotReadyAndDoesNotLead() throws Exception {
        String page = scrape(new Metrics(false));
        assertTrue(page.contains("\nconcord_ready 0.0\n"), page);
        assertTrue(page.contains("\nconcord_raft_has_leader 0.0\n"), page);
        assertTrue(page.contains("\nconcord_raft_is_leader 0.0\n"), page);
    }

    @Test
    void theStoreIsReadOnEachScrape() throws Exception {
        concord.store().put("a", Value.of(1));
        concord.store().put("b", Value.of(2), Lifetime.ttl(Duration.ofMillis(1)));
        try (var watcher = concord.store().watch(Watch.prefix("b").from(3))) {
            watcher.next();
            assertEquals(1, value("concord_watchers"));
        }
        assertEquals(0, value("concord_watchers"));
        assertEquals(1, value("concord_store_keys"));
        assertEquals(1, value("concord_expired_keys_total"));
        assertEquals((double) concord.status().revision(), value("concord_store_revision"));
        assertEquals(1, value("concord_raft_has_leader"));
        assertEquals(1, value("concord_raft_is_leader"));
        assertEquals(1, value("concord_ready"));
        assertEquals(1, value("concord_cluster_members"));
        assertEquals(1, value("concord_cluster_voters"));
        assertEquals(1, value("concord_cluster_voters_target"));
        assertEquals(0, value("concord_cluster_failure_tolerance"));
        assertEquals(0, value("concord_alarms"));
        assertEquals(0, value("concord_log_memory_bytes"));
        assertTrue(value("concord_history_revisions") >= 3);
        assertTrue(value("concord_store_bytes") > 0);
        assertTrue(value("process_start_time_seconds") > 0);
        assertTrue(scrape(metrics).contains("jvm_memory_pool_bytes_used"));
    }

    @Test
    void eventsAreCountedAndTimed() throws Exception {
        metrics.on(new Event.LeaderChanged("n1", "n2", 2));
        metrics.on(new Event.LeaderChanged("n1", "", 3));
        metrics.on(new Event.LeaderChanged("n1", "n2", 3));
        metrics.on(new Event.LeaderChanged("n1", "", 3));
        metrics.on(new Event.LeaderChanged("n1", "n2", 3)); // it was only not heard of
        metrics.on(new Event.LeaderChanged("n1", "n1", 4));
        metrics.on(new Event.Committed(3, 2_000_000));
        metrics.logSynced(500_000_000);
        metrics.on(new Event.Applied(7, 300, 50));
        metrics.on(new Event.BarrierPassed(Consistency.STRONG, 400_000, true));
        metrics.on(new Event.SnapshotWritten(Path.of("s"), 7, 1_234, Duration.ofSeconds(1)));
        metrics.on(new Event.SnapshotFailed(8, new IOException("full")));
        metrics.on(new Event.DiskFull(Path.of("d"), 1, 2));
        assertEquals(3, value("concord_raft_leader_changes_total"));
        assertEquals(0, value("concord_commit_duration_seconds_bucket{le=\"0.001\",}"));
        assertEquals(1, value("concord_commit_duration_seconds_bucket{le=\"0.0025\",}"));
        assertEquals(0.5, value("concord_log_sync_duration_seconds_sum"));
        assertEquals(1, value("concord_apply_duration_seconds_count"));
        assertEquals(1, value("concord_apply_duration_seconds_bucket{le=\"1.0E-6\",}"));
        assertEquals(300, value("concord_apply_batch_commands_sum"));
        assertEquals(0, value("concord_apply_batch_commands_bucket{le=\"200.0\",}"));
        assertEquals(1, value("concord_apply_batch_commands_bucket{le=\"500.0\",}"));
        assertEquals(
                1, value("concord_read_barrier_duration_seconds_count{consistency=\"strong\",}"));
        assertEquals(1, value("concord_snapshot_duration_seconds_count"));
        assertEquals(1_234, value("concord_snapshot_bytes"));
        assertEquals(7, value("concord_snapshot_index"));
        assertEquals(1, value("concord_snapshot_failures_total"));
        assertEquals(1, value("concord_disk_full"));
        metrics.on(new Event.DiskFreed(Path.of("d"), 9));
        assertEquals(0, value("concord_disk_full"));
        assertEquals(0, value("concord_state_mismatches_total"));
        metrics.on(new Event.Diverged("n1", 7, Map.of("n1", "a", "n2", "b"), Set.of()));
        assertEquals(1, value("concord_state_mismatches_total"));
    }

    @Test
    void backupsAreCountedAndTimed() throws Exception {
        Duration took = Duration.ofMillis(20);
        metrics.on(new Event.BackupMade("n1", "fetched", 4, 9, 1, took, false));
        assertEquals(0, value("concord_backup_timestamp_seconds"));
        metrics.on(new Event.BackupMade("n1", "kept", 5, 9, 4_321, took, true));
        metrics.on(new Event.BackupFailed("n1", new IOException("full")));
        assertEquals(2, value("concord_backup_duration_seconds_bucket{le=\"0.025\",}"));
        assertEquals(4_321, value("concord_backup_bytes"));
        assertEquals(5, value("concord_backup_revision"));
        assertTrue(value("concord_backup_timestamp_seconds") > 0);
        assertEquals(1, value("concord_backup_failures_total"));
    }

    @Test
    void howOftenBackupsAreMadeIsShown(@TempDir Path directory) throws Exception {
        assertTrue(scrape(metrics).contains("\nconcord_backup_interval_seconds 0.0\n"));
        Settings settings =
                Settings.builder()
                        .set(MetricsProvider.ENABLED, false)
                        .set(Settings.BACKUP_DIR, directory)
                        .set(Settings.BACKUP_INTERVAL, Duration.ofDays(1))
                        .build();
        Metrics daily = new Metrics(false);
        try (Concord _ = Concord.inMemory(settings, List.of(daily), new Surroundings() {})) {
            assertTrue(scrape(daily).contains("\nconcord_backup_interval_seconds 86400.0\n"));
        }
    }

    @Test
    void theAuditTrailIsCountedWhereThereIsOne() {
        var vitals = concord.spi().vitals();
        assertEquals(List.of(), audit(vitals));
        var with =
                new Vitals(
                        vitals.status(),
                        0,
                        0,
                        0,
                        0,
                        0,
                        0,
                        Optional.of(new AuditCounts(5, 2, 3, 1)),
                        List.of());
        assertEquals(
                List.of(
                        "concord_audit_events_total 5.0",
                        "concord_audit_dropped_total 2.0",
                        "concord_audit_failures_total 1.0",
                        "concord_audit_queue_events 3.0"),
                audit(with));
    }

    private static List<String> audit(Vitals vitals) {
        return MemberMetrics.collect(vitals, new StoreMemory(0, 0)).stream()
                .flatMap(family -> family.samples.stream())
                .filter(sample -> sample.name.startsWith("concord_audit_"))
                .map(sample -> sample.name + " " + sample.value)
                .toList();
    }

    @Test
    void requestsAreCountedByRoute() throws Exception {
        RequestObserver requests = metrics.requests().orElseThrow();
        requests.begin(
                        new RequestObserver.Request(
                                Arrival.Entrance.HTTP,
                                "GET",
                                "/api/v1/kv/{key}",
                                CLIENT,
                                TraceContext.NONE))
                .ended("404");
        requests.begin(
                        new RequestObserver.Request(
                                Arrival.Entrance.GRPC,
                                "POST",
                                "concord.v1.Kv/Get",
                                CLIENT,
                                TraceContext.NONE))
                .ended("OK");
        assertEquals(
                1,
                value(
                        "concord_http_requests_total{method=\"GET\",route=\"/api/v1/kv/{key}\","
                                + "status=\"404\",}"));
        assertEquals(
                1,
                value(
                        "concord_grpc_requests_total{method=\"concord.v1.Kv/Get\","
                                + "status=\"OK\",}"));
    }

    @Test
    void aMemberThatHasAppliedNothingAndHasNoLeaderDoesNotClaimToBeEmpty() {
        for (Optional<String> leader : List.of(Optional.of("n2"), Optional.<String>empty())) {
            Status status =
                    new Status(
                            "n1", Role.FOLLOWER, leader, 1, 0, 0, false, Optional.empty(), 0, 0, 0);
            Vitals vitals = new Vitals(status, 0, 0, 0, 0, 0, 0, Optional.empty(), List.of());
            assertEquals(
                    leader.isPresent(),
                    MemberMetrics.collect(vitals, concord.memory()).stream()
                            .anyMatch(it -> it.name.equals("concord_store_keys")));
        }
    }
}
