package concord.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Entry;
import concord.core.Range;
import concord.core.Store;
import concord.core.recipe.Claim;
import concord.testkit.Await;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.context.event.EventListener;
import org.springframework.integration.leader.event.AbstractLeaderEvent;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolExecutorFactoryBean;

/// The leader bean, its work and its events, in real applications.
@Timeout(300)
class LeaderTest {

    private static final String IN_MEMORY = "concord.in-memory=true";

    @RegisterExtension final Applications applications = new Applications();

    static class Events {
        final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

        @EventListener
        void on(AbstractLeaderEvent event) {
            seen.add(
                    event.getClass().getSimpleName()
                            + " "
                            + event.getRole()
                            + " "
                            + event.getContext().isLeader());
        }
    }

    static class Work {
        final BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();
        private final Events events;

        Work(Events events) {
            this.events = events;
        }

        @WhileLeader
        void run(long token) throws InterruptedException {
            tokens.add(token);
            try {
                new CountDownLatch(1).await();
            } finally {
                events.seen.add("work ended");
            }
        }
    }

    static class FailsOnce {
        final BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();
        private final AtomicBoolean failed = new AtomicBoolean();

        @WhileLeader
        void run(long token) throws IOException {
            tokens.add(token);
            if (!failed.getAndSet(true)) {
                throw new IOException("expected by the test");
            }
        }
    }

    static class Wrong {
        @WhileLeader
        void run(String unused) {}
    }

    private static long candidates(ApplicationContext context) {
        return context.getBean(Store.class).count(Range.prefix("elections/shop/"));
    }

    @Test
    void workAndEventsFollowTheLeadershipFromStartToStop() throws InterruptedException {
        Concord server = applications.server();
        String client = Applications.client(server);
        var first = applications.start(client, Events.class, Work.class);
        var events = first.getBean(Events.class).seen;
        Leader leader = first.getBean(Leader.class);
        long token = first.getBean(Work.class).tokens.take();
        assertEquals("OnGrantedEvent shop true", events.take());
        assertEquals(OptionalLong.of(token), leader.token());

        var second =
                applications.start(
                        client + " spring.main.lazy-initialization=true", Events.class, Work.class);
        Await.until("two candidates", () -> candidates(first) == 2);
        assertFalse(second.getBean(Leader.class).runIfLeader(_ -> events.add("a second leader")));

        Entry leading =
                server.store().list(Range.prefix("elections/").at(token)).entries().getFirst();
        server.store().leases().revoke(leading.lease().orElseThrow());
        assertEquals(
                List.of("work ended", "OnRevokedEvent shop false"),
                List.of(events.take(), events.take()));
        long next = second.getBean(Work.class).tokens.take();
        assertTrue(next > token);

        var ofSecond = second.getBean(Events.class).seen;
        assertEquals("OnGrantedEvent shop true", ofSecond.take());
        second.close();
        assertEquals(List.of("work ended", "OnRevokedEvent shop false"), List.copyOf(ofSecond));
        assertTrue(first.getBean(Work.class).tokens.take() > next);
        assertEquals("OnGrantedEvent shop true", events.take());
    }

    @Test
    @Tag("long")
    void anApplicationCampaignsOnlyIfItAsks() throws InterruptedException {
        var plain = applications.start(IN_MEMORY, Events.class);
        var asking =
                applications.start(
                        IN_MEMORY + " concord.leader.enabled=true concord.leader.role=boss",
                        Events.class);
        assertEquals("OnGrantedEvent boss true", asking.getBean(Events.class).seen.take());
        assertEquals(0, plain.getBean(Concord.class).status().revision());

        Await.until("a leader", plain.getBean(Leader.class)::isLeader);
        plain.stop(); // as Spring's tests do with an idle context
        assertEquals(0, candidates(plain));
        plain.start();
        Await.until("a leader again", plain.getBean(Leader.class)::isLeader);
    }

    @Test
    void workThatFailsCostsTheLeadership() throws InterruptedException {
        var tokens = applications.start(IN_MEMORY, FailsOnce.class).getBean(FailsOnce.class).tokens;
        assertTrue(tokens.take() < tokens.take());
    }

    static class Stuck {
        final AtomicInteger runs = new AtomicInteger();
        final CompletableFuture<Boolean> mayReturn = new CompletableFuture<>();

        @WhileLeader
        void run() {
            runs.incrementAndGet();
            mayReturn.join(); // ignores interrupts
        }
    }

    enum Ending {
        REVOKED,
        RESIGNED,
        RESTARTED
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void anInstanceStaysOutOfTheElectionUntilItsWorkHasReturned(Ending ending) {
        var context = applications.start(IN_MEMORY + " concord.locks.ttl=1s", Stuck.class);
        Stuck work = context.getBean(Stuck.class);
        Store store = context.getBean(Store.class);
        BooleanSupplier saysWhy =
                () ->
                        Applications.health(context, "concord", "details['notCampaigning']")
                                .contains("work on [concord-leader shop]");
        Await.until("the work", () -> work.runs.get() == 1);

        switch (ending) {
            case REVOKED -> Claim.list(store, "").forEach(it -> it.revoke(store));
            case RESIGNED -> context.getBean(Leader.class).resign();
            case RESTARTED -> {
                context.stop();
                context.start();
            }
        }
        Await.until(
                "a reason or a second run", () -> saysWhy.getAsBoolean() || work.runs.get() > 1);
        assertEquals(1, work.runs.get());
        Await.until("no candidate", () -> candidates(context) == 0);
        assertEquals("UP", Applications.health(context, "concord", "status"));

        work.mayReturn.complete(true);
        Await.until("the next run", () -> work.runs.get() > 1);
        assertFalse(saysWhy.getAsBoolean());
    }

    static class SecondName {
        @Bean
        @Primary
        Work sameWork(Work work) {
            return work;
        }
    }

    @Test
    void aBeanWithTwoNamesWorksOnceInEachLeadership() throws InterruptedException {
        var context = applications.start(IN_MEMORY, Events.class, Work.class, SecondName.class);
        var tokens = context.getBean(Work.class).tokens;
        long first = tokens.take();
        assertEquals("OnGrantedEvent shop true", context.getBean(Events.class).seen.take());
        context.getBean(Leader.class).resign();
        assertTrue(tokens.take() > first);
    }

    @EnableAsync
    static class Detached {
        private final CompletableFuture<String> thread = new CompletableFuture<>();

        @Async
        @WhileLeader
        void run() {
            thread.complete(Thread.currentThread().getName());
        }

        String thread() {
            return thread.join();
        }
    }

    @Test
    void asyncWorkStaysOnTheThreadThatTheLeaderInterrupts() {
        String thread =
                applications.start(IN_MEMORY, Detached.class).getBean(Detached.class).thread();
        assertTrue(thread.startsWith("concord-"), thread);
    }

    @Test
    void aMethodWithOtherParametersStopsTheStart() {
        String said = applications.failure(IN_MEMORY, Wrong.class);
        assertTrue(said.contains("must take no parameter, or the fencing token"), said);
    }

    @RefreshScope
    static class Refreshed {
        @WhileLeader
        void run() {}
    }

    @Test
    @Tag("long")
    void workOfABeanThatIsReplacedStopsTheStart() {
        String said = applications.failure(IN_MEMORY, Refreshed.class);
        assertTrue(said.contains("is no singleton; move the method to one"), said);
    }

    @Test
    @Tag("long")
    void anApplicationWithAFactoryBeanStarts() {
        var context = applications.start(IN_MEMORY, ThreadPoolExecutorFactoryBean.class);
        assertFalse(context.getBean(ThreadPoolExecutor.class).isShutdown());
    }

    static class WarmUp {
        @Bean
        ApplicationRunner warmUp(Leader leader) {
            return _ -> assertTrue(leader.problem().orElseThrow().contains("only-when-ready"));
        }
    }

    @Test
    @Tag("long")
    void anInstanceCanCampaignOnlyWhileItIsReady() throws InterruptedException {
        String client = Applications.client(applications.server());
        var choosy =
                applications.start(
                        client
                                + " concord.leader.only-when-ready=true spring.main.lazy-initialization=true",
                        Events.class,
                        Work.class,
                        WarmUp.class);
        Leader leader = choosy.getBean(Leader.class);
        var events = choosy.getBean(Events.class).seen;
        long token = choosy.getBean(Work.class).tokens.take();
        assertEquals("OnGrantedEvent shop true", events.take());
        var other = applications.start(client, Events.class, Work.class);
        AvailabilityChangeEvent.publish(other, ReadinessState.REFUSING_TRAFFIC);
        AvailabilityChangeEvent.publish(choosy, LivenessState.BROKEN);
        assertTrue(leader.isLeader());

        AvailabilityChangeEvent.publish(choosy, ReadinessState.REFUSING_TRAFFIC);
        assertFalse(leader.isLeader());
        assertEquals(
                List.of("work ended", "OnRevokedEvent shop false"),
                List.of(events.take(), events.take()));
        assertTrue(other.getBean(Work.class).tokens.take() > token);
        assertEquals(1, candidates(other));

        AvailabilityChangeEvent.publish(choosy, ReadinessState.ACCEPTING_TRAFFIC);
        other.close();
        assertTrue(choosy.getBean(Work.class).tokens.take() > token);
    }

    @Test
    @Tag("long")
    void readinessThatFlapsLeavesNoCandidacyBehind() {
        Concord server = applications.server();
        var context =
                applications.start(
                        Applications.client(server) + " concord.leader.only-when-ready=true",
                        Events.class,
                        Work.class);
        for (int i = 0; i < 20; i++) {
            AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
            AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
        }
        Await.until("a new leadership", () -> context.getBean(Leader.class).token().orElse(0) > 0);
        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
        context.close();
        Await.until("no candidate", () -> server.store().count(Range.prefix("elections/")) == 0);
    }
}
