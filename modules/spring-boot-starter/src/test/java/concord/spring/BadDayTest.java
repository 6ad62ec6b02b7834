package concord.spring;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Put;
import concord.core.Store;
import concord.core.Txn;
import concord.core.recipe.Claim;
import concord.spring.config.ConfigFollower;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import jakarta.validation.constraints.Max;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.validation.annotation.Validated;

/// No stored value keeps an application down, or stays in force after it is gone.
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class BadDayTest {

    private static final String IMPORT = " spring.config.import=concord:";
    private static final String SHOP = "config/shop/";

    @RegisterExtension final Applications applications = new Applications();
    @TempDir Path directory;

    @Validated
    @ConfigurationProperties("shipping")
    public static class Shipping {
        @Max(100)
        volatile int maxParcels = 5;

        private volatile Duration timeout = Duration.ofSeconds(3);
        private final Map<String, Integer> fees = new HashMap<>(Map.of("home", 1));
        private final Retry retry = new Retry();

        public int getMaxParcels() {
            return maxParcels;
        }

        public void setMaxParcels(int maxParcels) {
            this.maxParcels = maxParcels;
        }

        public Duration getTimeout() {
            return timeout;
        }

        public void setTimeout(Duration timeout) {
            this.timeout = timeout;
        }

        public Map<String, Integer> getFees() {
            return fees;
        }

        public Retry getRetry() {
            return retry;
        }
    }

    public static class Retry {
        private List<Integer> pauses = List.of(1);

        public List<Integer> getPauses() {
            return pauses;
        }

        public void setPauses(List<Integer> pauses) {
            this.pauses = pauses;
        }
    }

    static class Prices {
        Prices(int cents) {
            if (cents < 0) {
                throw new IllegalArgumentException("negative");
            }
        }
    }

    @EnableConfigurationProperties(Shipping.class)
    static class Shop {
        @Value("${greeting:hello}")
        String greeting = "";

        @Value("${currency}")
        String currency = "";

        @Value("${shipping.max-parcels:5}")
        int parcels;

        @Bean
        ZoneId zone(@Value("${zone:UTC}") String zone) {
            return ZoneId.of(zone);
        }

        @Bean
        @RefreshScope
        Prices prices(@Value("${cents:1}") int cents) {
            return new Prices(cents);
        }
    }

    private static Map<String, String> refused(ApplicationContext context) {
        return context.getBean(ConfigFollower.class).refused();
    }

    private static void awaitRefused(ApplicationContext context, String... names) {
        Set<String> keys = Set.of(Stream.of(names).map(SHOP::concat).toArray(String[]::new));
        Await.until(
                () -> keys + " in " + refused(context),
                Await.PATIENCE,
                () -> refused(context).keySet().equals(keys));
    }

    private static void await(ApplicationContext context, Predicate<Shipping> condition) {
        Await.until("the change", () -> condition.test(context.getBean(Shipping.class)));
    }

    private static String reason(ApplicationContext context, String name) {
        return requireNonNull(refused(context).get(SHOP + name)).replaceFirst(".*?: ", "");
    }

    /// Starts instances together, since each waits for its cluster.
    private List<ConfigurableApplicationContext> startAll(List<String> instances) {
        var starts = instances.stream().map(it -> applications.begin(it, Shop.class)).toList();
        return starts.stream().map(CompletableFuture::join).toList();
    }

    @Test
    @Tag("long")
    void threeInstancesWithBadValuesAreAllReplacedAndThenRepaired(CapturedOutput log) {
        List<Integer> ports = FreePorts.find(3);
        String members =
                "n0@127.0.0.1:%d,n1@127.0.0.1:%d,n2@127.0.0.1:%d".formatted(ports.toArray());
        List<String> instances =
                IntStream.range(0, 3)
                        .mapToObj(n ->
                                "concord.node.id=n%d concord.raft.port=%d concord.data.dir=%s concord.cluster.members=%s concord.raft.election-timeout=2s"
                                                .formatted(
                                                        n,
                                                        ports.get(n),
                                                        directory.resolve("n" + n),
                                                        members)
                                        + IMPORT)
                        .toList();
        var old = startAll(instances.stream().map(it -> it + " currency=EUR").toList());
        assertFalse(log.getAll().contains("\tat "), "a formation prints no stack trace");
        Store first = old.getFirst().getBean(Store.class);
        first.put(SHOP + "currency", "CHF");
        first.put(SHOP + "shipping.max-parcels", 8);
        first.put(SHOP + "greeting", "hi");
        old.forEach(ConfigurableApplicationContext::close);

        old = startAll(instances);
        Store store = old.getFirst().getBean(Store.class);
        store.delete(SHOP + "currency");
        old.forEach(it -> awaitRefused(it, "currency"));
        store.put(SHOP + "shipping.max-parcels", 500);
        store.put(SHOP + "greeting", "Order ${id} is ready");
        long last = store.put(SHOP + "cents", -1).revision();
        String[] bad = {"currency", "shipping.max-parcels", "greeting", "cents"};
        old.forEach(it -> awaitRefused(it, bad));
        Map<String, String> reasons = refused(old.getFirst());
        store.compact(last);
        old.forEach(ConfigurableApplicationContext::close);

        var replaced = startAll(instances);
        for (var instance : replaced) {
            assertEquals(reasons, refused(instance));
            assertEquals(8, instance.getBean(Shipping.class).getMaxParcels());
            assertEquals("hi", instance.getBean(Shop.class).greeting);
            assertEquals("CHF", instance.getBean(Shop.class).currency);
        }
        Store again = replaced.getLast().getBean(Store.class);
        again.put(SHOP + "shipping.max-parcels", 9);
        replaced.forEach(it -> awaitRefused(it, "currency", "greeting", "cents"));
        replaced.forEach(it -> assertEquals(9, it.getBean(Shipping.class).getMaxParcels()));
        again.put(SHOP + "currency", "EUR");
        again.put(SHOP + "greeting", "welcome");
        again.delete(SHOP + "cents");
        replaced.forEach(it -> awaitRefused(it));
    }

    /// A server with the required key. Its clients have no disk at all.
    private Concord server() {
        Concord server = applications.server();
        server.store().put(SHOP + "currency", "EUR");
        return server;
    }

    @Test
    void changesWhileNoInstanceRunsAreJudgedAtTheStart(CapturedOutput log) {
        Concord server = server();
        Store store = server.store();
        String client = Applications.client(server) + IMPORT;
        store.put(SHOP + "data", "shipping:\n  timeout: 7s\n");
        applications.start(client, Shop.class).close();
        store.put(SHOP + "zone", "Europe/Paris");
        store.put(SHOP + "data", "shipping:\n\ttimeout: 9s\n");
        store.put(SHOP + "shipping.max-parcels", 500);
        store.compact(store.put(SHOP + "greeting", "${nope}").revision());

        var context = applications.start(client, Shop.class);

        awaitRefused(context, "data", "shipping.max-parcels", "greeting");
        assertEquals(ZoneId.of("Europe/Paris"), context.getBean(ZoneId.class));
        assertEquals(Duration.ofSeconds(7), context.getBean(Shipping.class).getTimeout());
        assertEquals(
                "shipping.maxParcels violates the constraint Max",
                reason(context, "shipping.max-parcels"));
        assertEquals(
                "${greeting:hello} at Shop.greeting must give java.lang.String: a placeholder in the value cannot be resolved",
                reason(context, "greeting"));
        assertFalse(log.getAll().contains(" 500"));
    }

    @Test
    @Tag("long")
    void aNewVersionStartsWithTheValueThatTheOldOneHasRefused() {
        Concord server = server();
        String client = Applications.client(server) + IMPORT;
        var old = applications.start(client, Shop.class);
        server.store().put(SHOP + "shipping.max-parcels", "many");
        awaitRefused(old, "shipping.max-parcels");

        var next = applications.start(client, NewShop.class);

        assertEquals("many", next.getBean(NewShop.class).parcels);
    }

    static class NewShop {
        @Value("${shipping.max-parcels}")
        String parcels = "";
    }

    static String wayOut(CapturedOutput log) {
        return Pattern.compile("start with --(\\S+)")
                .matcher(log.getAll())
                .results()
                .toList()
                .getLast()
                .group(1);
    }

    @Test
    @Tag("long")
    void ownCodeThatFailsNamesTheKeyThatItHasReadAndOneArgumentHelps(CapturedOutput log) {
        Concord server = server();
        Store store = server.store();
        String client = Applications.client(server) + IMPORT;
        store.put(SHOP + "zone", "Europe/Berlin");
        var running = applications.start(client, Shop.class);
        store.put(SHOP + "zone", "Europe/Berln");
        store.put(SHOP + "shipping.max-parcels", 8);
        await(running, it -> it.getMaxParcels() == 8);
        running.close();

        applications.failure(client, Shop.class);
        assertEquals("concord.config.skip=zone", wayOut(log));

        var rescued = applications.start(client + " " + wayOut(log), Shop.class);
        assertEquals(ZoneId.of("Europe/Berlin"), rescued.getBean(ZoneId.class));
        awaitRefused(rescued, "zone");
        store.put(SHOP + "zone", "Europe/Rome");
        awaitRefused(rescued);
        rescued.close();

        var withoutArgument = applications.start(client, Shop.class);
        assertEquals(8, withoutArgument.getBean(Shop.class).parcels);
    }

    static class Gated {
        @Bean
        @ConditionalOnProperty("feature.on")
        Prices feature(@Value("${feature.size}") int size) {
            return new Prices(size);
        }
    }

    @Test
    @Tag("long")
    void aBadValueOfABeanThatItsOwnTransactionAddsFailsAtMostOneStart(CapturedOutput log) {
        Concord server = server();
        String client = Applications.client(server) + IMPORT;
        var running = applications.start(client, Gated.class);
        server.store().put(SHOP + "feature", Map.of("on", true, "size", "many"));
        Supplier<String> recorded =
                () ->
                        ""
                                + server.store()
                                        .get("config/.accepted/shop/running")
                                        .orElseThrow()
                                        .value()
                                        .json();
        Await.until("the record", () -> recorded.get().contains("many"));
        running.close();

        applications.failure(client, Gated.class);

        assertEquals("concord.config.skip=feature", wayOut(log));
        awaitRefused(applications.start(client, Gated.class), "feature");
        awaitRefused(applications.start(client, Gated.class), "feature");
    }

    @Test
    @Tag("long")
    void aFirstStartNamesAllItsBadKeysAtOnce(CapturedOutput log) {
        Concord server = server();
        String client = Applications.client(server) + IMPORT;
        server.store().put(SHOP + "shipping.max-parcels", 500);
        server.store().put(SHOP + "greeting", "${id}");
        server.store().put(SHOP + "data", "a:\n [");

        applications.failure(client, Shop.class);

        assertEquals("concord.config.skip=data,greeting,shipping.max-parcels", wayOut(log));
        var rescued = applications.start(client + " " + wayOut(log), Shop.class);
        awaitRefused(rescued, "data", "greeting", "shipping.max-parcels");
    }

    @Test
    void aDeletedOrRefusedValueLeavesItsBean() {
        Concord server = server();
        Store store = server.store();
        Map<String, Object> values =
                Map.of(
                        "max-parcels",
                        8,
                        "fees",
                        Map.of("far", 9),
                        "retry",
                        Map.of("pauses", List.of(2, 3)));
        store.put(SHOP + "shipping", values);
        var context = applications.start(Applications.client(server) + IMPORT, Shop.class);
        Shipping shipping = context.getBean(Shipping.class);
        assertEquals(Map.of("home", 1, "far", 9), shipping.getFees());

        store.delete(SHOP + "shipping");
        await(context, it -> it.getMaxParcels() == 5);
        Txn refused =
                Txn.of(
                        Put.of(SHOP + "shipping.timeout", concord.core.Value.of("77s")),
                        Put.of(SHOP + "cents", concord.core.Value.of(-1)));
        assertTrue(store.txn(refused).succeeded());
        awaitRefused(context, "shipping.timeout", "cents");
        context.getBean(ConfigFollower.class).stop(); // so that no further attempt is in progress

        assertEquals(Duration.ofSeconds(3), shipping.getTimeout());
        assertEquals(Map.of("home", 1), shipping.getFees());
        assertEquals(List.of(1), shipping.getRetry().getPauses());
    }

    static class Job {
        @SchedulerLock(
                name = "${job.name:report}",
                lockAtLeastFor = "${job.least:1s}",
                lockAtMostFor = "${job.most:PT1M}")
        void run() {}
    }

    @Test
    @Tag("long")
    void timesWithWhichShedLockWouldFailAreRefused() {
        var context = applications.start("concord.in-memory=true" + IMPORT, Job.class);
        Store store = context.getBean(Store.class);
        store.put(SHOP + "job.most", "10 minutes");
        store.put(SHOP + "job.least", "5m");
        awaitRefused(context, "job.most", "job.least");

        store.put(SHOP + "job.most", "10m");
        awaitRefused(context);
    }

    @Test
    @Tag("long")
    void noStoredPropertyRenamesAnElectionOrALock() {
        Concord server = server();
        Store store = server.store();
        String client = Applications.client(server) + " concord.leader.enabled=true" + IMPORT;
        store.put(SHOP + "spring.application.name", "shop2");
        store.put(SHOP + "spring.profiles.active", "eu");
        var plain = applications.start(client);
        assertEquals("shop", plain.getBean(Leader.class).role());
        assertEquals(0, plain.getEnvironment().getActiveProfiles().length);
        plain.close();

        String indirect = client + " concord.leader.role=${team:a}";
        var running = applications.start(indirect, Job.class);
        store.put(SHOP + "team", "b");
        store.put(SHOP + "job.name", "other");
        awaitRefused(running, "team", "job.name");
        awaitRefused(applications.start(indirect, Job.class), "team", "job.name");

        Await.until("two candidates", () -> Claim.list(store, "").size() == 2);
        assertEquals(List.of("a", "a"), Claim.list(store, "").stream().map(Claim::name).toList());
    }
}
