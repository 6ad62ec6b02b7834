package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Range;
import concord.core.Store;
import concord.core.recipe.Claim;
import concord.core.recipe.Partition;
import concord.testkit.Await;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import reactor.core.publisher.Flux;

/// What holds for both kinds of method that run under a hold.
@Timeout(300)
class WorkMethodsTest {

    private static final String IN_MEMORY = "concord.in-memory=true";

    @RegisterExtension final Applications applications = new Applications();

    static class Relay {
        @WhileOwner(group = "relay", partitions = 2)
        void run(Partition unused) {}
    }

    static class Boss {
        @WhileLeader
        void run() {}
    }

    @ParameterizedTest
    @ValueSource(classes = {Relay.class, Boss.class})
    void anotherProfileIsRefusedUnlessItSaysThatItShares(Class<?> work) {
        Concord server = applications.server();
        String client = Applications.client(server);
        applications.start(client + " spring.profiles.active=prod", work).close();

        String staging = client + " spring.profiles.active=staging";
        String said = applications.failure(staging, work);
        assertTrue(said.contains("set concord.scope=shop,prod"), said);
        assertEquals(List.of(), Claim.list(server.store(), ""));

        applications.start(staging + " concord.scope=shop,prod", work);
        Await.until("a hold", () -> !Claim.list(server.store(), "").isEmpty());
    }

    @Test
    @Tag("long")
    void anotherApplicationSharesOnlyAnElectionThatItNames() {
        String client = Applications.client(applications.server());
        applications.start(client, Relay.class, Boss.class);
        String other = client + " spring.application.name=billing concord.leader.role=shop";

        String said = applications.failure(other, Relay.class);
        assertTrue(said.contains("'relay' belongs to 'shop'"), said);

        Store store = applications.start(other, Boss.class).getBean(Store.class);
        Await.until("two candidates", () -> store.count(Range.prefix("elections/shop/")) == 2);
    }

    static class Reactive {
        @WhileOwner(group = "relay", partitions = 2)
        Flux<Long> run(Partition unused) {
            return Flux.never();
        }
    }

    static class Later {
        @WhileLeader
        CompletableFuture<Long> run() {
            return new CompletableFuture<>();
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {Reactive.class, Later.class})
    void workThatWouldRunLaterStopsTheStart(Class<?> work) {
        String said = applications.failure(IN_MEMORY, work);
        assertTrue(said.contains("Return void, and wait for the work"), said);
    }

    /// Each work returns only once all have been told to stop.
    static class Together {
        final CountDownLatch begun = new CountDownLatch(3);
        final Phaser stopped = new Phaser(3);

        @WhileLeader
        void lead() {
            work();
        }

        @WhileOwner(group = "first", partitions = 1)
        void first(Partition unused) {
            work();
        }

        @WhileOwner(group = "second", partitions = 1)
        void second(Partition unused) {
            work();
        }

        private void work() {
            begun.countDown();
            assertThrows(InterruptedException.class, new CountDownLatch(1)::await);
            stopped.arriveAndAwaitAdvance();
        }
    }

    @Test
    void workKeepsTheJvmAliveAndAllOfItStopsAtOnce() throws InterruptedException {
        Set<Thread> before = keepers();
        var context = applications.start(IN_MEMORY + " concord.locks.ttl=1h", Together.class);
        Together work = context.getBean(Together.class);
        work.begun.await();
        Set<Thread> own = keepers();
        own.removeAll(before);
        assertEquals(1, own.size());

        context.close();

        assertEquals(1, work.stopped.getPhase());
        own.iterator().next().join();
    }

    private static Set<Thread> keepers() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(it -> !it.isDaemon() && it.getName().equals("concord-work"))
                .collect(Collectors.toCollection(HashSet::new));
    }

    @EnableResilientMethods
    static class Retrying {
        private final BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();

        @Retryable(maxRetries = Long.MAX_VALUE)
        @WhileLeader
        void run(long token) throws InterruptedException {
            tokens.add(token);
            new CountDownLatch(1).await();
        }

        long nextToken() throws InterruptedException {
            return tokens.take();
        }
    }

    @Test
    void adviceThatRetriesDoesNotKeepAFormerLeaderWorking() throws InterruptedException {
        var context = applications.start(IN_MEMORY, Retrying.class);
        Retrying work = context.getBean(Retrying.class);
        long first = work.nextToken();

        context.getBean(Store.class).deleteRange(Range.prefix("elections/"));

        while (work.nextToken() == first) {} // only after the old work has returned
    }

    static class Broken {
        @WhileOwner(group = "relay", partitions = 1)
        void run(Partition unused) throws IOException {
            throw new IOException("expected by the test");
        }
    }

    @Test
    @Tag("long")
    void workThatKeepsFailingShowsInHealthAndInAMetric() {
        var context = applications.start(IN_MEMORY, SimpleMeterRegistry.class, Broken.class);
        MeterRegistry meters = context.getBean(MeterRegistry.class);
        context.getBeansOfType(MeterBinder.class).values().forEach(it -> it.bindTo(meters));

        Await.until(
                "the problem",
                () ->
                        meters.get("concord.lock.problems").tag("kind", "partition").gauge().value()
                                == 1);
        String said = Applications.health(context, "concord", "details['workProblems']");
        assertTrue(said.contains("'relay' fails with java.io.IOException"), said);
    }
}
