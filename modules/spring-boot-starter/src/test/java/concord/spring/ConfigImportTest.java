package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Put;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Txn;
import concord.core.Value;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

/// `spring.config.import=concord:` in real applications, with Spring Cloud's refresh.
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class ConfigImportTest {

    private static final String IMPORT = " spring.config.import=concord:";

    @RegisterExtension final Applications applications = new Applications();
    @TempDir Path directory;

    @ConfigurationProperties("shop")
    static class Plain {
        private volatile int min;

        public int getMin() {
            return min;
        }

        public void setMin(int min) {
            this.min = min;
        }
    }

    static class Pair {
        private final List<Integer> both;

        Pair(int min, int max) {
            this.both = List.of(min, max);
        }

        public List<Integer> both() {
            return both;
        }
    }

    @EnableConfigurationProperties(Plain.class)
    static class Beans {
        final List<Set<String>> refreshes = new CopyOnWriteArrayList<>();

        @Bean
        @RefreshScope
        Pair pair(Environment environment) {
            int min = environment.getProperty("shop.min", Integer.class, 0);
            LockSupport.parkNanos(1_000); // leaves room for a change between the two
            return new Pair(min, environment.getProperty("shop.max", Integer.class, 0));
        }

        @Bean
        @ConditionalOnProperty("shop.extra")
        String extra() {
            return "extra";
        }

        @EventListener
        void on(EnvironmentChangeEvent event) {
            refreshes.add(event.getKeys());
        }
    }

    static class Meters {
        @Bean
        SimpleMeterRegistry meters() {
            return new SimpleMeterRegistry();
        }
    }

    static class OwnStore {
        @Bean
        Concord own() {
            return Concord.inMemory();
        }
    }

    /// Writes while the context starts, after the import was read.
    static class WritesEarly {
        WritesEarly(Store store) {
            write(store, 7);
        }
    }

    private static void write(Store store, Object both) {
        Txn txn =
                Txn.of(
                        Put.of("config/application/shop.min", Value.of(both)),
                        Put.of("config/shop/shop/max", Value.of(both)));
        assertTrue(store.txn(txn).succeeded());
    }

    private static void awaitPair(ApplicationContext context, int both) {
        Await.until("the change", () -> hasPair(context, both));
    }

    private static boolean hasPair(ApplicationContext context, int both) {
        try {
            return context.getBean(Pair.class).both().equals(List.of(both, both))
                    && context.getBean(Plain.class).getMin() == both;
        } catch (BeanCreationException e) {
            return false; // a value that does not fit is being tried
        }
    }

    @Test
    void profilesOverrideTheApplicationAndThatTheSharedProperties() throws IOException {
        Concord server = applications.server();
        List<String> layers =
                List.of("application", "shop", "application,eu", "shop,eu", "shop,us", "shopping");
        for (int layer = 0; layer < layers.size(); layer++) {
            for (int property = layer; property < layers.size(); property++) {
                server.store()
                        .put("team/" + layers.get(layer) + "/p" + property, layers.get(layer));
            }
        }
        server.store().put("team/application/max-items", 1);
        server.store().put("team/shop/maxItems", 2);
        server.store().put("team/shop/limit.1-23", 3);
        server.store().put("team/shop/limit.12-3", 4);
        server.store().put("team/shop/profiled", "stored");
        server.store().put("team/shop/shop.extra", true);
        server.store().put("team/shop/argument", "stored");
        server.store().put("team/shop/concord.client.token", "ignored");
        server.store().put("team/shop/logging.level.example.imported", "TRACE");
        Path file =
                Files.writeString(
                        directory.resolve("a.properties"),
                        "p0=file\nspring.config.import=concord:team");

        Files.writeString(directory.resolve("a-eu.properties"), "profiled=file");

        var context =
                applications.start(
                        Applications.client(server)
                                + " argument=given spring.profiles.active=eu spring.config.location="
                                + file,
                        Beans.class);

        Environment environment = context.getEnvironment();
        assertEquals(
                List.of("application", "shop", "application,eu", "shop,eu", "shop,eu", "shop,eu"),
                IntStream.range(0, 6).mapToObj(it -> environment.getProperty("p" + it)).toList());
        assertEquals("2", environment.getProperty("max-items"));
        assertEquals("3", environment.getProperty("limit.1-23"));
        assertEquals("file", environment.getProperty("profiled"));
        assertEquals("given", environment.getProperty("argument"));
        assertNull(environment.getProperty("concord.client.token"));
        assertTrue(context.containsBean("extra"));
        assertTrue(System.getLogger("example.imported").isLoggable(System.Logger.Level.TRACE));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("long")
    void beansSeeEveryTransactionWhole(boolean embedded) {
        String store =
                embedded ? "concord.in-memory=true" : Applications.client(applications.server());
        var context = applications.start(store + IMPORT, Beans.class, WritesEarly.class);
        Pair pair = context.getBean(Pair.class);
        assertEquals(List.of(7, 7), pair.both());

        var writes =
                CompletableFuture.runAsync(() ->
                        IntStream.rangeClosed(8, 200)
                                .forEach(n -> write(context.getBean(Store.class), n)));
        while (!writes.isDone()) {
            List<Integer> both = pair.both();
            assertEquals(both.getFirst(), both.getLast());
        }
        awaitPair(context, 200);
    }

    @Test
    void onlyAChangedPropertyCausesARefresh() {
        var context = applications.start("concord.in-memory=true" + IMPORT, Beans.class);
        Store store = context.getBean(Store.class);
        write(store, 1);
        awaitPair(context, 1);

        store.put("config/shopping/shop.min", 9);
        store.put("stock/tea", 9);
        write(store, 1);
        store.delete("config/application/shop.min");
        Await.until("the default", () -> context.getBean(Pair.class).both().equals(List.of(0, 1)));
        assertEquals(
                List.of(Set.of("shop.min", "shop.max"), Set.of("shop.min")),
                context.getBean(Beans.class).refreshes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"config/application/shop.min", "config/shop/shop/max"})
    void aValueThatDoesNotFitIsRefusedUntilItIsCorrected(String key, CapturedOutput log) {
        var context =
                applications.start(
                        "concord.in-memory=true" + IMPORT, Beans.class, WritesEarly.class);
        context.getBean(Store.class).put(key, "many");
        Await.until("the refusal", () -> log.getAll().contains("is refused"));
        awaitPair(context, 7);

        write(context.getBean(Store.class), 8);
        awaitPair(context, 8);
    }

    static class FailsOnce {
        private final AtomicBoolean failed = new AtomicBoolean();

        @EventListener(EnvironmentChangeEvent.class)
        void changed() {
            if (!failed.getAndSet(true)) {
                throw new NoClassDefFoundError("expected by the test");
            }
        }
    }

    @Test
    void aRefreshThatFailsIsRepeatedWhenAKeyIsWrittenAgain(CapturedOutput log) {
        var context =
                applications.start("concord.in-memory=true" + IMPORT, Beans.class, FailsOnce.class);
        write(context.getBean(Store.class), 1);
        Await.until("the refusal", () -> log.getAll().contains("is refused"));
        assertTrue(hasPair(context, 0));
        write(context.getBean(Store.class), 1);
        awaitPair(context, 1);
    }

    @Test
    void springCloudsOwnRefreshOpensNothingAndLosesNothing() {
        var context =
                applications.start(
                        "concord.data.dir=" + directory + IMPORT,
                        Beans.class,
                        WritesEarly.class,
                        Meters.class);
        assertEquals(Set.of(), context.getBean(ContextRefresher.class).refresh());
        awaitPair(context, 7);
        write(context.getBean(Store.class), 8);
        awaitPair(context, 8);
        assertEquals(
                2,
                context.getBean(SimpleMeterRegistry.class)
                        .get("concord.operations")
                        .tag("operation", "kv.txn")
                        .timer()
                        .count());
    }

    @Test
    void aStartThatFailsReleasesTheDirectory() {
        String said =
                applications.failure("concord.data.dir=" + directory + IMPORT, OwnStore.class);
        assertTrue(said.contains("defines its own Store, Concord or Client bean"), said);
        Concord.open(directory).close();
    }

    @Test
    @Tag("long")
    void withoutAnAnswerOnlyAnOptionalImportStartsAndCatchesUp() {
        int port = FreePorts.find(1).getFirst();
        String client =
                "concord.client.timeout=1s concord.config.timeout=0s concord.client.endpoints=http://127.0.0.1:"
                        + port;
        String said = applications.failure(client + IMPORT);
        assertTrue(
                said.contains("raise concord.config.timeout, or import optional:concord:"), said);

        var context =
                applications.start(client + " spring.config.import=optional:concord:", Beans.class);
        awaitPair(context, 0);
        try (Concord server = Concord.inMemory(Settings.parse(Map.of("http.port", "" + port)))) {
            write(server.store(), 1);
            server.serve();
            awaitPair(context, 1);
            context.close();
        }
    }
}
