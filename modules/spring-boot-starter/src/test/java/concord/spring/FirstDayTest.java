package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Range;
import concord.core.Store;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import concord.testkit.TestCluster;
import dev.openfeature.sdk.FeatureProvider;
import dev.openfeature.sdk.OpenFeatureAPI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.integration.support.locks.LockRegistry;

/// What a team meets first, with Spring Boot 3 and 4 alike.
@Timeout(300)
@ExtendWith(OutputCaptureExtension.class)
class FirstDayTest {

    @RegisterExtension final Applications applications = new Applications();
    @TempDir Path directory;

    @Test
    @Tag("long")
    void productionSettingsSayHowToRunAlone(CapturedOutput log) {
        String production =
                "spring.config.import=concord: concord.cluster.autopilot=true concord.cluster.discovery=dns concord.cluster.dns-name=localhost"
                        + " concord.cluster.bootstrap-expect=3 concord.cluster.open-timeout=1s concord.raft.host=127.0.0.1 concord.raft.port=%d concord.data.dir=%s"
                                .formatted(FreePorts.find(1).getFirst(), directory);
        String said = applications.failure(production + " logging.level.concord=INFO");
        assertTrue(said.contains("3 expected, 1 found"), said);
        assertTrue(log.getAll().contains("add --concord.in-memory=true"));

        var alone =
                applications.start(
                        production + " concord.cluster.secret-file=absent concord.in-memory=true");
        assertEquals("UP", Applications.health(alone, "concord", "status"));
    }

    @Test
    @Tag("long")
    void readinessOutlastsAnElectionButNotALostMajority() {
        try (TestCluster cluster =
                TestCluster.of(3).electionTimeout(Duration.ofMillis(800)).start(directory)) {
            String leader = cluster.awaitLeader().status().node();
            List<String> others = cluster.ids().stream().filter(it -> !it.equals(leader)).toList();
            Concord member = cluster.member(others.getFirst());
            var context =
                    applications.start(
                            "management.endpoint.health.probes.enabled=true",
                            it -> it.getBeanFactory().registerSingleton("member", member));
            Supplier<String> readiness = () -> Applications.health(context, "readiness", "status");
            Await.until("readiness", () -> readiness.get().equals("UP"));

            cluster.network()
                    .isolate(others.getLast()); // no election ends before the test has seen it
            cluster.network().isolate(leader);
            Await.until("an election", () -> !member.status().ready());
            assertEquals("UP", readiness.get());
            cluster.network().rejoin(others.getLast());
            Await.until(
                    "a new leader",
                    () -> {
                        assertEquals("UP", readiness.get());
                        return member.status().ready();
                    });

            cluster.network().isolate(others.getLast());
            Await.until("the end of readiness", () -> readiness.get().equals("OUT_OF_SERVICE"));
            cluster.network().heal();
        }
    }

    @Test
    void otherLibrariesGetTheirBeans() {
        var context =
                applications.start(
                        "concord.in-memory=true concord.cache.ttl=1m management.endpoints.web.exposure.include=*");
        Store store = context.getBean(Store.class);
        assertInstanceOf(StoreCacheManager.class, context.getBean(CacheManager.class));
        assertEquals("leader", context.getBean(MembersEndpoint.class).members().get("role"));
        assertInstanceOf(ExtensibleLockProvider.class, context.getBean(LockProvider.class));

        Lock lock = context.getBean(LockRegistry.class).obtain("order");
        assertTrue(lock.tryLock());
        assertEquals(1, store.count(Range.prefix("locks/order/")));
        lock.unlock();

        store.put("flags/sale", true);
        OpenFeatureAPI.getInstance().setProviderAndWait(context.getBean(FeatureProvider.class));
        assertTrue(OpenFeatureAPI.getInstance().getClient().getBooleanValue("sale", false));
    }

    @Test
    void anImportTakesItsDiscoveryFromTheBootstrapRegistry() {
        String said =
                applications.failure(
                        "spring.config.import=concord: concord.cluster.discovery=custom");
        assertTrue(said.contains("addBootstrapRegistryInitializer"), said);
    }
}
