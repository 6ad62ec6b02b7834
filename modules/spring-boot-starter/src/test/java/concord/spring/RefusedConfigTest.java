package concord.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Delete;
import concord.core.Put;
import concord.core.Store;
import concord.core.Txn;
import concord.core.recipe.LiveConfig;
import concord.testkit.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.convert.converter.Converter;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.validation.annotation.Validated;

/// A wrong value is noticed while it can be corrected, and locks nobody out.
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class RefusedConfigTest {

    private static final String IMPORT =
            " spring.config.import=concord: local.indirect=${indirect:1}";
    private static final String SECRET = "hunter2";

    @RegisterExtension final Applications applications = new Applications();
    @TempDir Path directory;

    @Validated
    @ConfigurationProperties("shipping")
    record Shipping(
            @DefaultValue("1s") Duration timeout,
            int min,
            @Valid @Nullable Map<String, Parcel> parcels,
            @Nullable Parcel unchecked) {}

    record Parcel(
            @Max(30) int kilos,
            @Name("for") @DurationUnit(ChronoUnit.DAYS) @Nullable Duration kept,
            @Nullable List<@Min(1) Integer> sizes) {}

    @EnableConfigurationProperties({Shipping.class, ConfigImportTest.Plain.class})
    @EnableScheduling
    static class Beans {
        @Value("${field:1}")
        int field;

        @Value("${local.indirect}")
        int indirect;

        @Value("#{${seconds:1} * 1000}")
        int millis;

        Beans(
                @Value("${constructor:1}") int unused,
                @Value("${lazy:1}") ObjectProvider<Integer> unusedLazy) {}

        @Value("${setter:1}")
        void set(List<Integer> unused) {}

        @Scheduled(cron = "${cron:-}")
        @Scheduled(fixedRateString = "${rate:1h}")
        void job() {}

        @Bean
        @ConfigurationProperties("pool")
        Pool pool(@Value("${factory:1s}") Duration unused) {
            Pool pool = new Pool();
            pool.max = 100;
            return pool;
        }

        @Bean
        @ConfigurationPropertiesBinding
        static Prices prices() {
            return new Prices();
        }

        @Bean
        SimpleMeterRegistry meters() {
            return new SimpleMeterRegistry();
        }
    }

    static class Pool {
        int max = 10;

        public void setPrice(Price unused) {}

        public void setSize(int size) {
            Objects.checkIndex(size, max);
        }
    }

    record Price(int cents, String currency) {}

    static class Prices implements Converter<String, Price> {
        @Override
        public Price convert(String text) {
            return new Price(Integer.parseInt(text), "EUR");
        }
    }

    static class Required {
        Required(@Value("${required}") int value) {
            if (value < 0) {
                throw new IllegalArgumentException("negative");
            }
        }
    }

    private ConfigurableApplicationContext start() {
        return applications.start(
                "concord.in-memory=true spring.cloud.refresh.never-refreshable="
                        + Pool.class.getName()
                        + IMPORT,
                Beans.class);
    }

    private static long put(ApplicationContext context, String name, Object value) {
        return context.getBean(Store.class).put("config/shop/" + name, value).revision();
    }

    private static void await(ApplicationContext context, String name, @Nullable String value) {
        Await.until(
                name + "=" + value,
                () -> Objects.equals(value, context.getEnvironment().getProperty(name)));
    }

    private static void awaitRefused(ApplicationContext context, String part) {
        Supplier<String> refused =
                () -> Applications.health(context, "concord", "details['refusedConfig']");
        Await.until(
                () -> part + " in " + refused.get(),
                Await.PATIENCE.dividedBy(3),
                () -> refused.get().contains(part));
    }

    @Test
    void whatWouldFailTheNextStartIsRefusedAndHoldsUpNothingElse(CapturedOutput log) {
        var context = start();
        List<String> names =
                List.of(
                        "shipping.timeout",
                        "shop.min",
                        "pool.size",
                        "field",
                        "indirect",
                        "constructor",
                        "setter",
                        "factory",
                        "cron",
                        "logging.level.shop");
        Map<String, Long> revisions = new HashMap<>();
        names.forEach(it -> revisions.put(it, put(context, it, SECRET)));
        put(context, "sale", true);
        await(context, "sale", "true");
        for (String name : names) {
            awaitRefused(context, "config/shop/" + name + "=revision " + revisions.get(name));
            assertNull(context.getEnvironment().getProperty(name));
        }
        MeterRegistry meters = context.getBean(MeterRegistry.class);
        context.getBeansOfType(MeterBinder.class).values().forEach(it -> it.bindTo(meters));
        assertEquals(names.size(), meters.get("concord.config.refused").gauge().value());
        assertEquals("UP", Applications.health(context, "concord", "status"));
        assertFalse(
                (log.getAll() + Applications.health(context, "concord", "details"))
                        .contains(SECRET));

        names.forEach(it -> context.getBean(Store.class).delete("config/shop/" + it));
        Await.until("no refusal", () -> meters.get("concord.config.refused").gauge().value() == 0);
    }

    @Test
    void aTransactionWaitsWholeUntilAnotherMakesItValid() {
        var context = start();
        put(context, "old", 1);
        await(context, "old", "1");
        put(context, "indirect", SECRET);
        assertTrue(
                context.getBean(Store.class)
                        .txn(
                                Txn.of(
                                        Delete.of("config/shop/old"),
                                        Put.of(
                                                "config/shop/field",
                                                concord.core.Value.of("${base}"))))
                        .succeeded());
        awaitRefused(context, "config/shop/old=deleted");
        awaitRefused(context, "field=revision " + put(context, "field", "${base}0"));
        assertEquals("1", context.getEnvironment().getProperty("old"));

        put(context, "base", 6);
        await(context, "field", "60");
        await(context, "old", null);
    }

    @Test
    @Tag("long")
    void nestedMembersAreCheckedAsSpringWouldBindThem() {
        var context = start();

        put(context, "shipping.parcels.big.kilos", 31);
        put(context, "shipping.parcels.long.for", "never");
        put(context, "shipping.parcels.flat.sizes", List.of(3, 0));
        put(context, "shipping.parcels.small.for", 2);
        put(context, "shipping.unchecked.kilos", 31);

        await(context, "shipping.unchecked.kilos", "31");
        await(context, "shipping.parcels.small.for", "2");
        awaitRefused(context, "shipping.parcels.big.kilos violates the constraint Max");
        awaitRefused(context, "shipping.parcels.long.for does not fit java.time.Duration");
        awaitRefused(context, "shipping.parcels.flat.sizes[1] violates the constraint Min");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shipping.timeout", "indirect", "seconds", "cron", "data"})
    @Tag("long")
    void aFirstStartThatFailsNamesTheKeyAndAWayOutThatWorks(String name, CapturedOutput log) {
        try (Concord concord = Concord.open(directory)) {
            concord.store().put("config/shop/sale", true);
            concord.store().put("config/shop/" + name, "a:\n [" + SECRET);
        }
        String properties = "concord.data.dir=" + directory + IMPORT;
        applications.failure(properties, Beans.class);
        assertTrue(log.getAll().contains("config/shop/" + name + " (revision 2"));
        assertFalse(log.getAll().contains("config/shop/sale ("));
        Matcher wayOut = Pattern.compile("start with --(\\S+)").matcher(log.getAll());
        assertTrue(wayOut.find());

        var context = applications.start(properties + " " + wayOut.group(1), Beans.class);
        await(context, "sale", "true");
        awaitRefused(context, name);
        String valid = name.equals("cron") ? "-" : "3";
        put(context, name, valid);
        await(context, name, valid);
        assertFalse(log.getAll().contains(SECRET));
    }

    @Test
    @Tag("long")
    void anyOtherFailedStartNamesTheKeysAndARequiredKeyCannotBeDeleted(CapturedOutput log) {
        Concord server = applications.server();
        String properties = Applications.client(server) + IMPORT;
        server.store().put("config/shop/required", -1);
        applications.failure(properties, Required.class);
        assertTrue(log.getAll().contains("config/shop/required (revision 1)"));

        server.store().put("config/shop/required", 1);
        server.store().put("config/shop/logging.level.shop", SECRET); // does not fail the start

        var context = applications.start(properties, Required.class);
        server.store().delete("config/shop/required");
        awaitRefused(context, "required=deleted");
        awaitRefused(context, "logging.level.shop=revision 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"logging", "data"})
    @Tag("long")
    void anInvalidLevelInADocumentIsAllThatAStartLeavesOut(String name, CapturedOutput log) {
        Concord server = applications.server();
        Store store = server.store();
        Function<String, Object> document =
                level ->
                        name.equals("data")
                                ? "logging.level:\n  wrong: " + level + "\n  right: error"
                                : Map.of("level", Map.of("wrong", level, "right", "error"));
        store.put("config/application/logging.level.wrong", "warn");
        store.put("config/shop/" + name, document.apply(SECRET));

        var context = applications.start(Applications.client(server) + IMPORT);
        await(context, "logging.level.right", "error");
        await(context, "logging.level.wrong", "warn");
        put(context, "sale", true);
        await(context, "sale", "true");
        awaitRefused(context, name + "=revision 2: logging.level.wrong");

        put(context, name, document.apply("info"));
        await(context, "logging.level.wrong", "info");
        assertFalse(log.getAll().contains(SECRET));
    }

    @ConfigurationProperties("local")
    record Counted(int indirect) {
        static final AtomicInteger BOUND = new AtomicInteger();

        Counted {
            BOUND.incrementAndGet();
        }
    }

    @EnableConfigurationProperties(Counted.class)
    static class Counting {}

    @Test
    @Tag("long")
    void aWriteThatChangesNoPropertyIsNotTried(CapturedOutput log) {
        Concord server = applications.server();
        server.store().put("config/shop/sale", true);
        var context =
                applications.start(
                        Applications.client(server) + " logging.level.concord=DEBUG" + IMPORT,
                        Counting.class);
        int before = Counted.BOUND.get();
        put(context, "sale", true);
        Await.until("the write", () -> log.getAll().contains("has changed: []"));
        assertEquals(before, Counted.BOUND.get());
    }

    @Test
    @Tag("long")
    void deletingALogLevelUndoesIt() {
        var context = start();
        var logger = LoggerFactory.getLogger("example.undone");
        for (String name : List.of("logging/level/example/undone", "logging.level.root")) {
            put(context, name, "debug");
            Await.until("the level", () -> logger.isDebugEnabled());
            context.getBean(Store.class).delete("config/shop/" + name);
            Await.until("the earlier level", () -> !logger.isDebugEnabled());
        }
    }

    @Test
    void aYamlDocumentIsReadLikeAFile() {
        var context = start();
        context.getBean(Store.class).put("config/application/hosts", List.of("a", "b"));
        put(context, "colour", "key");
        String yaml =
                """
                \uFEFFcolour: document
                hosts: [c]
                shop:
                  min: 4
                ---
                spring.config.activate.on-profile: other
                shop.min: 5
                """;
        context.getBean(Store.class)
                .put("config/shop/data", yaml.replace("\n", "\r\n").getBytes(UTF_8));
        await(context, "shop.min", "4");
        assertEquals(
                Arrays.asList("key", "c", null, null),
                Stream.of("colour", "hosts[0]", "hosts[1]", "data")
                        .map(context.getEnvironment()::getProperty)
                        .toList());

        put(context, "data", "shop:\n\tmin: 6");
        awaitRefused(context, "not valid YAML at line 2");
        put(context, "data", "\"shop:\\n  min: 6\\n\"");
        awaitRefused(context, "not a YAML mapping");
        await(context, "shop.min", "4");
    }

    @Test
    @Tag("long")
    void aLiveConfigBesideTheImportLogsNoValueEither(CapturedOutput log) {
        Store store = start().getBean(Store.class);
        try (var _ = LiveConfig.follow(store, Shipping.class, "shipping/")) {
            store.put("shipping/min", SECRET);
            Await.until("the refusal", () -> log.getAll().contains("is refused"));
        }
        assertTrue(log.getAll().contains("a change of [min]"));
        assertFalse(log.getAll().contains(SECRET));
    }

    @Test
    @Tag("long")
    void theCheckAndTheNextStartAgree() {
        String properties = Applications.client(applications.server()) + IMPORT;
        var context =
                applications.start(
                        properties
                                + " spring.cloud.refresh.never-refreshable="
                                + Pool.class.getName(),
                        Beans.class);
        put(context, "data", "level: info\nlogging.level.shop: ${level}\n");
        context.getBean(Store.class).put("config/application/data", "data: 'Note: closed: today'");
        put(context, "lazy", 5);
        put(context, "pool", Map.of("size", 20, "price", 5));
        await(context, "pool.size", "20");
        await(applications.start(properties, Beans.class), "data", "Note: closed: today");

        long cron = put(context, "cron", "");
        awaitRefused(
                context, "cron=revision " + cron + ": the properties of job must give a schedule");
        awaitRefused(context, "rate=revision " + put(context, "rate", 0));
    }
}
