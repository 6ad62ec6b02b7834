package concord.spring;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Settings;
import concord.core.Store;
import concord.core.Value;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.integration.support.locks.LockRegistry;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/// Tests the beans that the starter configures for various properties.
class StarterTest {

    private final ApplicationContextRunner application =
            new ApplicationContextRunner()
                    .withConfiguration(
                            AutoConfigurations.of(
                                    ClientAutoConfiguration.class,
                                    MemberAutoConfiguration.class,
                                    HealthAutoConfiguration.class,
                                    MetricsAutoConfiguration.class,
                                    LocksAutoConfiguration.class,
                                    CacheAutoConfiguration.class))
                    .withBean(MeterRegistry.class, SimpleMeterRegistry::new);

    private final ApplicationContextRunner inMemory =
            application.withPropertyValues("concord.in-memory=true");

    @TempDir Path directory;

    @Test
    void aMemberLivesInTheApplicationAndKeepsWhatItWasGiven() {
        var durable =
                application.withPropertyValues(
                        "concord.data.dir=" + directory,
                        "concord.node.id=shop-1",
                        "concord.limits.value-max-bytes=1MiB");
        durable.run(context -> {
            Concord member = context.getBean(Concord.class);
            assertEquals("shop-1", member.status().node());
            context.getBean(Store.class).put("greeting", Value.of("hello"));
        });
        durable.run(context ->
                assertEquals(
                        "hello",
                        context.getBean(Store.class).get("greeting", String.class).orElseThrow()));
    }

    @Test
    void theMemberMayChooseWhatTheApplicationDoesNotSet() {
        inMemory.run(context ->
                assertFalse(context.getBean(Concord.class).settings().isSet(Settings.NODE_ID)));
    }

    @Test
    void aJobThatIsAwaitedStillHasTheStore() {
        List<Boolean> ready = new ArrayList<>();
        AtomicReference<Concord> member = new AtomicReference<>();
        inMemory.withBean(
                        ThreadPoolTaskScheduler.class,
                        () ->
                                new ThreadPoolTaskScheduler() {
                                    private static final long serialVersionUID = 1;

                                    @Override
                                    public void shutdown() {
                                        ready.add(requireNonNull(member.get()).status().ready());
                                        super.shutdown();
                                    }
                                })
                .run(context -> member.set(context.getBean(Concord.class)));
        assertEquals(List.of(true), ready);
    }

    @ParameterizedTest
    @ValueSource(strings = {"data.dri", "locks.tll", "cache.tll"})
    void anUnknownPropertyStopsTheStart(String name) {
        inMemory.withPropertyValues("concord." + name + "=x")
                .run(context -> {
                    Throwable cause = requireNonNull(context.getStartupFailure());
                    while (cause.getCause() != null) {
                        cause = cause.getCause();
                    }
                    assertInstanceOf(ConcordException.InvalidRequest.class, cause);
                    assertTrue(
                            cause.toString().contains(name + " is not a setting"), cause::toString);
                });
    }

    @Test
    void healthAndMetricsReportTheStore() {
        inMemory.run(context -> {
            context.getBean(Store.class).put("a", Value.of(1));
            var health = requireNonNull(context.getBean(HealthIndicator.class).health());
            assertEquals(Status.UP, health.getStatus());
            assertEquals("n1", health.getDetails().get("leader"));
            assertEquals(List.of("n1"), health.getDetails().get("voters"));
            assertEquals(0, health.getDetails().get("tolerance"));
            var puts =
                    context.getBean(MeterRegistry.class)
                            .get("concord.operations")
                            .tags("operation", "kv.put", "result", "ok")
                            .timer();
            assertEquals(1, puts.count());
        });
    }

    @Test
    void locksOfSpringIntegrationAreShared() {
        inMemory.run(context -> {
            var registry = context.getBean(LockRegistry.class);
            assertEquals(registry.obtain("a"), registry.obtain("a"));
            var other = new StoreLockRegistry(context.getBean(Store.class), Duration.ofSeconds(10));
            var lock = registry.obtain("a");
            lock.lock();
            try {
                assertFalse(other.obtain("a").tryLock());
            } finally {
                lock.unlock();
            }
            assertTrue(other.obtain("a").tryLock());
        });
    }

    private static LockConfiguration task(Duration atLeast) {
        return new LockConfiguration(Instant.now(), "report", Duration.ofMinutes(5), atLeast);
    }

    @Test
    void aScheduledTaskRunsOnce() {
        inMemory.run(context -> {
            LockProvider provider = context.getBean(LockProvider.class);
            SimpleLock lock = provider.lock(task(Duration.ZERO)).orElseThrow();
            assertTrue(provider.lock(task(Duration.ZERO)).isEmpty());
            SimpleLock longer =
                    lock.extend(Duration.ofMinutes(10), Duration.ofMinutes(1)).orElseThrow();
            longer.unlock();
            assertTrue(provider.lock(task(Duration.ZERO)).isEmpty(), "it is locked for a minute");
            context.getBean(Store.class).delete("shedlock/report");
            provider.lock(task(Duration.ZERO)).orElseThrow().unlock();
            provider.lock(task(Duration.ZERO)).orElseThrow().unlock();
        });
    }

    @Test
    void aCacheIsSharedAndItsEntriesEnd() {
        inMemory.run(context -> assertFalse(context.containsBean("concordCacheManager")));
        inMemory.withPropertyValues("concord.cache.ttl=10m")
                .run(context -> {
                    Cache cache =
                            requireNonNull(context.getBean(CacheManager.class).getCache("prices"));
                    AtomicInteger loads = new AtomicInteger();
                    for (int i = 0; i < 2; i++) {
                        assertEquals(
                                List.of("7.50"),
                                cache.get(
                                        "tea",
                                        () -> {
                                            loads.incrementAndGet();
                                            return List.of("7.50");
                                        }));
                    }
                    assertEquals(1, loads.get());
                    cache.put("nothing", null);
                    assertNull(requireNonNull(cache.get("nothing")).get());
                    assertEquals(
                            List.of("7.50"),
                            requireNonNull(cache.putIfAbsent("tea", "other")).get());
                    Store store = context.getBean(Store.class);
                    assertTrue(store.get("cache/prices/tea").orElseThrow().expiresAt().isPresent());
                    assertTrue(cache.evictIfPresent("tea"));
                    assertTrue(cache.invalidate());
                    assertFalse(cache.invalidate());
                });
    }

    @Test
    void aCacheSharesNothingWithTheNamesBelowIt() {
        try (Concord concord = Concord.inMemory()) {
            var caches = new StoreCacheManager(concord.store(), Duration.ofMinutes(1));
            Cache inner = caches.getCache("prices/eu");
            inner.put("tea", 7);
            assertNull(caches.getCache("prices").get("eu/tea"));
            assertNull(caches.getCache("prices%2Feu").get("tea"));
            caches.getCache("prices").clear();
            assertEquals(7, inner.get("tea", Integer.class));
        }
    }
}
