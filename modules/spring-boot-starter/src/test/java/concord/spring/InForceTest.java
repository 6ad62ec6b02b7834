package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Store;
import concord.spring.config.ConfigFollower;
import concord.testkit.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.metrics.buffering.BufferingApplicationStartup;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.encrypt.EncryptorFactory;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;

/// Changes beside other sources, Spring's own beans and proxies, which [FreshStartTest] leaves out.
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class InForceTest {

    static final String EMBEDDED = "concord.in-memory=true spring.config.import=concord:";

    @RegisterExtension final Applications applications = new Applications();
    @TempDir Path directory;

    /// Writes a key, and waits until the instance has judged it.
    static void put(ApplicationContext context, String name, Object value) {
        Store store = context.getBean(Store.class);
        awaitVerdict(store, store.put("config/shop/" + name, value).revision());
    }

    static void awaitVerdict(Store store, long revision) {
        Await.until(
                "a verdict on revision " + revision,
                () ->
                        store.get("config/.accepted/shop/running").orElseThrow().modRevision()
                                > revision);
    }

    static Set<String> waiting(ApplicationContext context) {
        return context.getBean(ConfigFollower.class).restartRequired().keySet();
    }

    @Test
    void onlyWhatIsInForceIsLoggedAsChanged(CapturedOutput log) {
        var context = applications.start(EMBEDDED + " given=1 hosts=a");
        put(context, "given", 2);
        put(context, "hosts", List.of("b", "c"));
        put(context, "logging.pattern.console", "%m");
        put(context, "spring.task.execution.pool.core-size", 3);

        assertFalse(log.getAll().contains("has changed"));
        assertTrue(log.getAll().contains("The change of given has no effect"));
        assertEquals(
                Set.of("given", "hosts[0]", "hosts[1]"),
                StoreHealth.of(context).details().get("overriddenConfig"));
        assertEquals(Set.of("config/shop/spring.task.execution.pool.core-size"), waiting(context));
    }

    @Test
    @Tag("long")
    void springCloudsOwnRefreshBringsBackNoEncryptedValue() throws IOException {
        String cipher = "{cipher}" + new EncryptorFactory().create("key").encrypt("local");
        Path file =
                Files.writeString(
                        directory.resolve("a.properties"),
                        "spring.config.import=concord:\nlow=" + cipher);
        var context =
                applications.start(
                        "concord.in-memory=true encrypt.key=key high="
                                + cipher
                                + " spring.config.location="
                                + file);
        put(context, "low", "stored");
        put(context, "high", "stored");

        context.getBean(ContextRefresher.class).refresh();

        assertEquals(
                "stored local", context.getEnvironment().resolvePlaceholders("${low} ${high}"));
    }

    @Import(Shapes.Mail.class)
    static class Special {

        @Bean
        static MethodValidationPostProcessor proxies() {
            var proxies = new MethodValidationPostProcessor();
            proxies.setProxyTargetClass(true);
            return proxies;
        }

        @Bean
        Shapes.Defaults defaults() {
            return new Shapes.Defaults(5);
        }

        @Bean
        @ConfigurationProperties("workers")
        ThreadPoolTaskExecutor workers() {
            var workers = new ThreadPoolTaskExecutor();
            workers.setQueueCapacity(7);
            return workers;
        }
    }

    @Test
    @Tag("long")
    void aProxiedBeanAndAnExecutorFollow() {
        var context = applications.start(EMBEDDED, Special.class);
        put(context, "mail.rate", 9);
        put(context, "workers.core-pool-size", 3);

        assertEquals(9, context.getBean(Shapes.Mail.class).getRate());
        var workers = context.getBean("workers", ThreadPoolTaskExecutor.class);
        assertEquals(3, workers.submitCompletable(workers::getCorePoolSize).join());
        assertEquals(7, workers.getQueueCapacity());
        assertEquals(Set.of("config/shop/workers.core-pool-size"), waiting(context));
    }

    static class Child {
        @Value("${origin:none}")
        String origin = "";

        @Bean
        @Lazy
        String late(@Value("${late:none}") String late) {
            return late;
        }
    }

    @Test
    @Tag("long")
    void whatAChildContextHasReadIsReportedAndItsEnvironmentFollows() {
        var context = applications.start(EMBEDDED);
        put(context, "origin", "a");
        try (var child = new AnnotationConfigApplicationContext()) {
            child.setParent(context);
            child.register(Child.class);
            child.refresh();
            child.getBean("late");

            put(context, "late", "b");
            context.getBean(Store.class).delete("config/shop/origin");
            put(context, "other", "c");

            assertEquals(Set.of("config/shop/origin", "config/shop/late"), waiting(context));
            assertNull(child.getEnvironment().getProperty("origin"));
        }
    }

    @Test
    @Tag("long")
    void aPropertyOfSpringsOwnBeansIsReportedAndCounted() {
        var context = applications.start(EMBEDDED, ConfigImportTest.Meters.class);

        put(context, "spring.task.execution.pool.core-size", 3);

        assertEquals(
                "{config/shop/spring.task.execution.pool.core-size=[may need a restart]}",
                Applications.health(context, "concord", "details['restartRequired']"));
        MeterRegistry meters = context.getBean(MeterRegistry.class);
        context.getBeansOfType(MeterBinder.class).values().forEach(it -> it.bindTo(meters));
        assertEquals(1, meters.get("concord.config.restart.required").gauge().value());
    }

    static class Starting {
        @Bean
        ApplicationRunner runner(Environment environment) {
            return _ -> environment.getProperty("ran");
        }

        @Bean(initMethod = "afterPropertiesSet")
        @ConfigurationProperties("named")
        Shapes.Filter named() {
            return new Shapes.Filter();
        }
    }

    @Test
    @Tag("long")
    void whatARunnerOrANamedInitMethodMayHaveKeptIsReported() {
        var context = applications.start(EMBEDDED, Starting.class);
        assertNull(context.getEnvironment().getProperty("asked"));

        List.of("ran", "named.regex", "asked").forEach(it -> put(context, it, "b"));

        assertEquals(Set.of("config/shop/ran", "config/shop/named.regex"), waiting(context));
    }

    @Test
    @Tag("long")
    void theStartupEndpointStays() {
        var application = new SpringApplication(Applications.Everything.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setApplicationStartup(new BufferingApplicationStartup(10_000));

        try (var context =
                application.run(
                        "--concord.in-memory=true",
                        "--spring.config.import=concord:",
                        "--management.endpoints.web.exposure.include=startup")) {
            assertTrue(context.containsBean("startupEndpoint"));
        }
    }
}
