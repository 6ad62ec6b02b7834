package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.client.Client;
import concord.core.Concord;
import concord.core.Consistency;
import concord.core.Store;
import concord.core.recipe.ReadWriteLock;
import concord.core.recipe.Semaphore;
import concord.shedlock.ConcordLockProvider;
import concord.testkit.Await;
import concord.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.integration.support.locks.LockRegistry;

/// An application whose instances would all lead, or whose election another one would share.
@ExtendWith(OutputCaptureExtension.class)
class PrivateLocksTest {

    private static final String CURE = "concord.single-instance=true";
    private static final Duration TTL = Duration.ofMinutes(1);

    @RegisterExtension final Applications applications = new Applications();
    @TempDir Path directory;

    static class Works {
        @WhileLeader
        void work() {}
    }

    record Asks(Leader leader) {}

    @SuppressWarnings("rawtypes") // it has no type parameter in Spring Boot 3
    record Locks(LockRegistry registry) {}

    @EnableSchedulerLock(defaultLockAtMostFor = "1m")
    static class Jobs {}

    static class Direct {
        Direct(Concord member) {
            member.store().lock("job", TTL).acquire(TTL).orElseThrow().close();
        }
    }

    static class OwnMember extends Works {
        @Bean
        static Concord member(@Value("${concord.data.dir}") Path directory) {
            return Concord.open(directory);
        }
    }

    private String standalone() {
        return "concord.data.dir=" + directory;
    }

    private String cluster() {
        int port = FreePorts.find(1).getFirst();
        return "%s/member concord.raft.port=%d concord.cluster.members=n1@127.0.0.1:%d"
                .formatted(standalone(), port, port);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                Works.class,
                Asks.class,
                Locks.class,
                Jobs.class,
                Direct.class,
                OwnMember.class
            })
    @Tag("long")
    void aUserOfLocksStartsOnlyOnceItSaysWhereTheStoreRuns(Class<?> user, CapturedOutput log) {
        assertTrue(applications.failure(standalone(), user).contains(CURE));
        assertTrue(log.getAll().contains("APPLICATION FAILED TO START"));
        applications.start(standalone() + " " + CURE, user);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.config.import=concord:",
                "spring.main.lazy-initialization=true",
                "concord.in-memory=false concord.single-instance=false",
                "concord.cluster.members=none concord.cluster.secret=none"
            })
    @Tag("long")
    void otherPropertiesAreNoWayOut(String properties) {
        String given = standalone() + " " + properties;
        assertTrue(applications.failure(given, Works.class).contains(CURE));
        assertTrue(applications.failure(given, Jobs.class).contains(CURE));
        assertTrue(applications.failure(given + " concord.leader.enabled=true").contains(CURE));
    }

    @Test
    @Tag("long")
    void theManualQuotesTheWaysOutAndEachOfThemWorks() throws IOException {
        String manual =
                Files.readString(
                        Path.of(System.getProperty("project.root"), "docs/spring-boot.md"));
        applications
                .failure(standalone(), Works.class)
                .lines()
                .filter(it -> it.startsWith("  concord."))
                .forEach(it -> assertTrue(manual.contains(it), it));
        for (String properties :
                List.of(
                        "concord.in-memory=true",
                        Applications.client(applications.server()),
                        cluster())) {
            var context = applications.start(properties, Works.class, Locks.class, Jobs.class);
            Await.until("the leader", context.getBean(Leader.class)::isLeader);
        }
    }

    /// Starts with arguments, and with properties of a lower precedence.
    private ApplicationContext startAbove(String properties, String arguments) {
        Map<String, Object> lower = new HashMap<>();
        for (String property : properties.split(" ", -1)) {
            String[] parts = property.split("=", 2);
            lower.put(parts[0], parts[1]);
        }
        var file = new MapPropertySource("file", lower);
        return applications.start(
                arguments, context -> context.getEnvironment().getPropertySources().addLast(file));
    }

    @Test
    @Tag("long")
    void productionOverridesALineForDevelopmentAndAnArgumentOverridesProduction() {
        String inMemory = "concord.in-memory=true";
        String client = Applications.client(applications.server());
        startAbove(inMemory, cluster());
        assertTrue(Files.isDirectory(directory.resolve("member")));
        assertFalse(startAbove(inMemory, client).getBeansOfType(Client.class).isEmpty());

        for (String production : List.of(client, "concord.cluster.members=n1@127.0.0.1:1")) {
            var laptop = startAbove(production, inMemory);
            assertTrue(laptop.getBeansOfType(Client.class).isEmpty());
            Await.until("the leader", laptop.getBean(Leader.class)::isLeader);
        }
    }

    @Test
    void anApplicationWithoutLocksStartsAndIsRefusedAtTheFirstOne() {
        var context = applications.start(standalone() + " concord.serve=false concord.http.port=0");
        Store store = context.getBean(Store.class);
        Store proxy = (Store) new ProxyFactory(store).getProxy();
        for (Executable call :
                List.<Executable>of(
                        () -> store.lock("job", TTL).acquire(TTL),
                        () -> store.reading(Consistency.STRONG).lock("job", TTL).forThreads(),
                        () -> store.election("boss", TTL).nominate("a", _ -> {}, () -> {}),
                        () -> new ReadWriteLock(store, "job", TTL).read(TTL),
                        () -> new Semaphore(proxy, "job", 2, TTL).acquire(TTL),
                        () -> new ConcordLockProvider(store))) {
            assertTrue(assertThrows(IllegalStateException.class, call).toString().contains(CURE));
        }

        assertTrue(store.put("locks/front-door", "open").done(), "this is only a key");
        String endpoint = context.getBean(Concord.class).serve().getFirst();
        try (Client client = Client.builder(endpoint).timeout(Await.PATIENCE).connect()) {
            client.store().lock("job", TTL).acquire(TTL).orElseThrow().close();
        }
    }

    @Test
    @Tag("long")
    void anElectionInASharedStoreNeedsAName() {
        String unnamed = "spring.application.name= ";
        String client = Applications.client(applications.server());
        for (String store : List.of(client, cluster())) {
            String said = applications.failure(unnamed + store, Works.class);
            assertTrue(said.contains("set spring.application.name or concord.leader.role"), said);
        }
        assertFalse(applications.start(unnamed + client).getBeansOfType(Store.class).isEmpty());
        for (String store :
                List.of(
                        client + " concord.leader.role=application",
                        standalone() + " " + CURE,
                        "concord.in-memory=true")) {
            Leader leader = applications.start(unnamed + store).getBean(Leader.class);
            Await.until("the leader", leader::isLeader);
            assertEquals("application", leader.role());
        }
    }
}
