package concord.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.client.Client;
import concord.core.Concord;
import concord.core.Range;
import concord.core.Settings;
import concord.core.Store;
import concord.testkit.Await;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;
import org.springframework.integration.support.locks.LockRegistry;

/// The lock metrics of an application, as Prometheus gets them.
@Timeout(300)
class LockMetersTest {

    private static final String ORDER = "{kind=\"lock\",name=\"order\"";
    private static final String REPORT = "{kind=\"shedlock\",name=\"shop/report\"";

    @RegisterExtension final Applications applications = new Applications();

    @Test
    void anEmbeddedMemberWithLazyBeansHasThem() {
        assertMeasured(
                applications.start(
                        "concord.in-memory=true spring.main.lazy-initialization=true",
                        OperatorTest.Meters.class));
    }

    @Test
    @Tag("long")
    void aClientThatAnImportHasOpenedHasThem() {
        try (Concord server = Concord.inMemory(Settings.parse(Map.of("http.port", "0")));
                var context =
                        applications.start(
                                "spring.config.import=concord: " + Applications.client(server),
                                OperatorTest.Meters.class)) {
            assertMeasured(context);
        }
    }

    /// An application that has further stores, which cannot be created at its start.
    static class LateStores {

        @Bean
        @Primary
        Store main(Client client) {
            return client.store();
        }

        @Bean
        @Lazy
        Store archive(Client client, Environment environment) {
            return client.store().timeout(environment.getRequiredProperty("none", Duration.class));
        }

        @Bean
        @Scope("request")
        Store ofCaller(Client client) {
            return client.store();
        }
    }

    @Test
    @Tag("long")
    void theyCreateNoStoreThatIsLazyOrScoped() {
        assertMeasured(
                applications.start(
                        Applications.client(applications.server()),
                        OperatorTest.Meters.class,
                        LateStores.class));
    }

    @SuppressWarnings("LockNotBeforeTry") // nothing runs under the lock
    private static void assertMeasured(ApplicationContext context) {
        var meters = context.getBean(PrometheusMeterRegistry.class);
        var job =
                new LockConfiguration(
                        Instant.now(), "shop/report", Duration.ofHours(1), Duration.ZERO);
        context.getBean(LockProvider.class).lock(job).orElseThrow().unlock();

        Lock lock = context.getBean(LockRegistry.class).obtain("order/4711");
        assertTrue(lock.tryLock());
        assertFalse(CompletableFuture.supplyAsync(lock::tryLock).join());
        Thread waiter =
                Thread.startVirtualThread(() -> {
                    lock.lock();
                    lock.unlock();
                });
        Await.until("a waiter", () -> meters.scrape().contains("_waiters" + ORDER + "} 1.0"));
        context.getBean(Store.class).deleteRange(Range.prefix("locks/"));
        Await.until("the next holder's end", () -> !waiter.isAlive());
        Await.until("the loss", () -> meters.scrape().contains("_losses_total" + ORDER + "} 1.0"));

        List<String> page = meters.scrape().lines().toList();
        for (String sample :
                List.of(
                        "attempts_total" + ORDER + ",outcome=\"acquired\"} 2.0",
                        "attempts_total" + ORDER + ",outcome=\"busy\"} 1.0",
                        "wait_seconds_bucket" + ORDER + ",le=\"3600.0\"} 3",
                        "hold_seconds_count" + ORDER + "} 2",
                        "waiters" + ORDER + "} 0.0",
                        "hold_seconds_count" + REPORT + "} 1",
                        "losses_total" + REPORT + "} 0.0")) {
            assertTrue(page.contains("concord_lock_" + sample), () -> sample + " in " + page);
        }
    }
}
