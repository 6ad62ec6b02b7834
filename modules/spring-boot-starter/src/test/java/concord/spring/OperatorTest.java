package concord.spring;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.checks.AlertRules;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Put;
import concord.core.Query;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.core.auth.AccessRole;
import concord.core.auth.Grant;
import concord.core.auth.Permission;
import concord.core.recipe.Claim;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.support.locks.LockRegistry;

/// What the operator of an application sees and does.
@Timeout(300)
class OperatorTest {

    private static final String LEADS =
            " concord.leader.enabled=true management.endpoints.web.exposure.include=*"
                    + " management.endpoint.concord.access=unrestricted";

    @RegisterExtension final Applications applications = new Applications();
    @TempDir Path directory;

    static class Meters {
        @Bean
        PrometheusMeterRegistry meters() {
            return new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        }
    }

    private static String scrape(ApplicationContext context) {
        MeterRegistry meters = context.getBean(MeterRegistry.class);
        context.getBeansOfType(MeterBinder.class).values().forEach(it -> it.bindTo(meters));
        return context.getBean(PrometheusMeterRegistry.class).scrape();
    }

    private static List<Map<?, ?>> locks(ApplicationContext context) {
        Object locks = context.getBean(MembersEndpoint.class).members().get("locks");
        return ((List<?>) requireNonNull(locks)).stream().<Map<?, ?>>map(Map.class::cast).toList();
    }

    @Test
    void theEndpointNamesEveryHolderAndMakesTheLeaderStepDown() {
        String client = Applications.client(applications.server()) + LEADS;
        var first = applications.start(client, Meters.class);
        Await.until("a leader", first.getBean(Leader.class)::isLeader);
        var second = applications.start(client, Meters.class);
        Lock order = first.getBean(LockRegistry.class).obtain("order");
        assertTrue(order.tryLock());
        var job =
                new LockConfiguration(Instant.now(), "report", Duration.ofHours(1), Duration.ZERO);
        assertTrue(first.getBean(LockProvider.class).lock(job).isPresent());
        Await.until("four claims", () -> locks(second).size() == 4);

        List<Map<?, ?>> locks = locks(second);
        assertEquals(
                List.of("election shop 0", "election shop 1", "lock order 0", "shedlock report 0"),
                locks.stream()
                        .map(it -> it.get("kind") + " " + it.get("name") + " " + it.get("ahead"))
                        .toList());
        locks.forEach(it -> assertEquals(Claim.thisProcess(), it.get("client")));
        locks.forEach(it -> assertTrue(it.containsKey("since")));
        assertTrue(scrape(first).contains("concord_election_leading{election=\"shop\"} 1.0"));
        assertTrue(scrape(second).contains("concord_election_leading{election=\"shop\"} 0.0"));

        MembersEndpoint endpoint = second.getBean(MembersEndpoint.class);
        long leader = (Long) requireNonNull(locks.getFirst().get("fencingToken"));
        endpoint.revoke("locks", leader);
        Await.until("the next leader", second.getBean(Leader.class)::isLeader);
        assertThrows(InvalidEndpointRequestException.class, () -> endpoint.revoke("locks", leader));
        assertFalse(second.getBean(LockProvider.class).lock(job).isPresent());
        endpoint.revoke("locks", (Long) requireNonNull(locks.getLast().get("fencingToken")));
        assertTrue(second.getBean(LockProvider.class).lock(job).isPresent());
        order.unlock();
    }

    @Test
    @Tag("long")
    void theEndpointShowsAndBreaksWhatItsTokenMayAndExplainsTheRest() {
        Settings guarded = Settings.parse(Map.of("http.port", "0", "auth.enabled", "true"));
        Concord server = applications.server(guarded);
        List<Grant> grants =
                Stream.of("elections/orders/", "locks/stock/", "shedlock/")
                        .map(it -> Grant.onPrefix(it, Permission.ADMIN))
                        .toList();
        server.access().roles().put(new AccessRole("shop", grants));
        String secret = server.access().tokens().create("shop", List.of("shop")).secret();
        Store store = server.store();
        long stock = store.put("locks/stock/.lock", "consul").revision();
        long hidden = store.put("locks/payroll/.lock", "consul").revision();
        Value value = Value.of("imported");
        long shared =
                store.txn(Txn.of(Put.of("shedlock/a", value), Put.of("shedlock/b", value)))
                        .revision();
        var context =
                applications.start(
                        Applications.client(server)
                                + LEADS
                                + " concord.leader.role=orders concord.client.token="
                                + secret);
        Await.until("a leader", context.getBean(Leader.class)::isLeader);
        MembersEndpoint endpoint = context.getBean(MembersEndpoint.class);

        assertEquals(
                List.of("orders false", "stock true", "a true", "b true"),
                locks(context).stream()
                        .map(it -> it.get("name") + " " + it.get("neverExpires"))
                        .toList());
        String refusal =
                "may not read all keys under elections/, locks/, rwlocks/, semaphores/, partitions/";
        assertTrue(String.valueOf(endpoint.members().get("problem")).endsWith(refusal));
        assertEquals(204, endpoint.revoke("locks", stock).getStatus());
        var refused = endpoint.revoke("locks", hidden);
        assertEquals(403, refused.getStatus());
        assertTrue(String.valueOf(refused.getBody()).contains(refusal));
        assertEquals(409, endpoint.revoke("locks", shared).getStatus());
        assertEquals(403, endpoint.remove("n1").getStatus());
        assertEquals(
                List.of("orders", "payroll", "a", "b"),
                Claim.list(store, "").stream().map(Claim::name).toList());
    }

    @Test
    @Tag("long")
    void theAlertsSelectWhatAnApplicationExports() throws IOException {
        var context =
                applications.start(
                        "concord.in-memory=true concord.limits.store-max-bytes=1MiB spring.config.import=concord:"
                                + LEADS,
                        Meters.class);
        fill(context.getBean(Store.class));

        AlertRules.assertSelectFrom(
                Files.readString(Path.of("../../deploy/prometheus/spring-alerts.yml")),
                scrape(context));
    }

    private static void fill(Store store) {
        assertThrows(
                ConcordException.Overloaded.class,
                () -> IntStream.range(0, 100_000).forEach(i -> store.put("full/" + i, i)));
    }

    @Test
    @Tag("long")
    void aFullStoreShowsInHealthAlsoThroughAClient() {
        Concord server =
                applications.server(
                        Settings.parse(Map.of("http.port", "0", "limits.store-max-bytes", "1MiB")));
        var context =
                applications.start(
                        Applications.client(server)
                                + " management.endpoint.health.show-details=always");
        assertEquals("UP", Applications.health(context, "concord", "status"));

        fill(server.store());
        assertEquals("OUT_OF_SERVICE", Applications.health(context, "concord", "status"));
        assertTrue(
                Applications.health(context, "concord", "details")
                        .contains("storeFull=The store uses"));

        server.store().deleteWhere(Query.withPrefix("full/"));
        Await.until("room", () -> Applications.health(context, "concord", "status").equals("UP"));
    }

    @Test
    void theManualsTestSettingsOverrideTheTutorials() throws IOException {
        String row =
                Files.readAllLines(Path.of("../../docs/spring-boot.md")).stream()
                        .filter(it -> it.contains("if your tests read the settings of production"))
                        .findFirst()
                        .orElseThrow();
        Map<String, String> settings = new TreeMap<>();
        settings.put("concord.serve", "true");
        settings.put("concord.http.port", "" + FreePorts.find(1).getFirst());
        settings.put("concord.cluster.members", "n1@127.0.0.1:7101,n2@127.0.0.1:7102");
        Pattern.compile("`(\\S+): (\\S+)`")
                .matcher(row)
                .results()
                .forEach(it -> settings.put(it.group(1), it.group(2)));
        String properties =
                String.join(" ", settings.entrySet().stream().map(Object::toString).toList());

        applications.start(properties);

        assertTrue(applications.start(properties).getBean(Concord.class).status().ready());
    }

    @Test
    @Tag("long")
    void twoInstancesAndAServerOutliveEitherInstance() {
        List<Integer> ports = FreePorts.find(3);
        String members =
                "a@127.0.0.1:%d,b@127.0.0.1:%d,third@127.0.0.1:%d".formatted(ports.toArray());
        String instance =
                "concord.node.id=%s concord.raft.port=%d concord.data.dir=%s concord.raft.election-timeout=2s concord.cluster.members="
                        + members
                        + LEADS;
        String a = instance.formatted("a", ports.get(0), directory.resolve("a"));
        String b = instance.formatted("b", ports.get(1), directory.resolve("b"));
        Settings server =
                Settings.parse(
                        Map.of(
                                "node.id",
                                "third",
                                "raft.port",
                                "" + ports.get(2),
                                "raft.election-timeout",
                                "2s",
                                "data.dir",
                                "" + directory.resolve("third"),
                                "cluster.members",
                                members));
        var opening =
                CompletableFuture.supplyAsync(
                        () -> Concord.open(server), Thread::startVirtualThread);
        var starting = applications.begin(b);
        var first = applications.start(a);
        try (Concord _ = opening.join()) {
            var second = starting.join();

            first.close();
            Await.until("the second to lead", second.getBean(Leader.class)::isLeader);
            var returned = applications.start(a);
            second.close();
            Await.until("the first to lead", returned.getBean(Leader.class)::isLeader);
            returned.close();
        }
    }
}
