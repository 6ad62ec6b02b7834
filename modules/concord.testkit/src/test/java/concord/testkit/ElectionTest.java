package concord.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Entry;
import concord.core.Range;
import concord.core.Store;
import concord.core.recipe.Candidacy;
import concord.core.recipe.Election;
import concord.core.recipe.LeaderWork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The callbacks for leadership won and lost.
@Timeout(120)
class ElectionTest {

    /// Longer than a test may take, so that no leadership depends on a renewal.
    private static final Duration LONG = Duration.ofHours(1);

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();
    private final Election election = new Election(store, "boss", LONG);
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    @AfterEach
    void close() {
        concord.close();
    }

    private Candidacy nominate(String name) {
        return election.nominate(
                name, _ -> events.add(name + " won"), () -> events.add(name + " lost"));
    }

    private List<Entry> candidates() {
        return store.list(Range.prefix("elections/boss/")).entries();
    }

    private void depose() {
        store.leases().revoke(candidates().getFirst().lease().orElseThrow());
    }

    @Test
    void aLeaderStopsBeforeTheNextStarts() throws InterruptedException {
        Candidacy first = nominate("a");
        assertEquals("a won", events.take());
        try (Candidacy second = nominate("b")) {
            Await.until("two candidates", () -> candidates().size() == 2);
            assertTrue(first.isLeader());
            assertFalse(second.isLeader());
            first.close();
            assertEquals(List.of("a lost", "b won"), List.of(events.take(), events.take()));
            assertFalse(first.isLeader());
        }
        assertEquals("b lost", events.poll());
        assertEquals(List.of(), candidates());
    }

    @Test
    void aWaitingCandidateLeavesWithoutACallback() {
        try (var _ = election.campaign("a", Duration.ZERO).orElseThrow()) {
            try (var _ = nominate("b")) {
                Await.until("two candidates", () -> candidates().size() == 2);
            }
            assertEquals(1, candidates().size());
            assertEquals(List.of(), List.copyOf(events));
        }
    }

    @Test
    void aDeposedCandidateRejoinsWithAHigherToken() throws InterruptedException {
        BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();
        try (var _ = election.nominate("a", tokens::add, () -> events.add("lost"))) {
            long first = tokens.take();
            depose();
            assertTrue(tokens.take() > first);
            assertEquals("lost", events.poll());
        }
    }

    @Test
    void aCandidateWhoseCallbackFailsResignsAndRejoins() throws InterruptedException {
        try (var _ =
                election.nominate(
                        "a",
                        _ -> {
                            throw new NoClassDefFoundError("expected by the test");
                        },
                        () -> events.add("lost"))) {
            assertEquals(List.of("lost", "lost"), List.of(events.take(), events.take()));
        }
    }

    @Test
    void aLeadershipReportsItsLoss() throws InterruptedException {
        try (var leadership = election.campaign("a", Duration.ZERO).orElseThrow()) {
            leadership.onLost(() -> events.add("held: " + leadership.isHeld()));
            depose();
            assertEquals("held: false", events.take());
        }
    }

    /// Starts work that waits for its interrupt, and then ignores all further ones.
    private CompletableFuture<Boolean> work(Candidacy candidacy, CompletableFuture<Boolean> mayEnd)
            throws InterruptedException {
        LeaderWork work =
                _ -> {
                    events.add("working");
                    awaitInterrupt();
                    events.add("interrupted, leading: " + candidacy.isLeader());
                    mayEnd.join();
                    events.add("work ended");
                    Thread.currentThread().interrupt();
                };
        var ran =
                CompletableFuture.supplyAsync(
                        () -> candidacy.runIfLeader(work) && !Thread.interrupted(),
                        Thread.ofPlatform()::start);
        assertEquals("working", events.take());
        return ran;
    }

    @Test
    void workIsInterruptedWhenTheLeadershipIsLost() throws Exception {
        try (Candidacy candidacy = nominate("a")) {
            assertEquals("a won", events.take());
            assertEquals(candidates().getFirst().createRevision(), candidacy.token().orElseThrow());
            var ran = work(candidacy, CompletableFuture.completedFuture(true));
            depose();
            assertEquals("interrupted, leading: false", events.take());
            assertEquals(List.of("work ended", "a lost"), List.of(events.take(), events.take()));
            assertTrue(ran.get(), "the interrupt reached the caller of the work");
        }
    }

    @Test
    void aSuccessorWaitsForTheWorkOfALeaderThatResigns() throws Exception {
        try (Candidacy first = nominate("a")) {
            assertEquals("a won", events.take());
            try (Candidacy second = nominate("b")) {
                Await.until("two candidates", () -> candidates().size() == 2);
                assertFalse(second.runIfLeader(_ -> events.add("b works")));
                var mayEnd = new CompletableFuture<Boolean>();
                var _ = work(first, mayEnd);

                first.resign();
                assertEquals("interrupted, leading: false", events.take());
                assertFalse(first.runIfLeader(_ -> events.add("a works again")));
                assertEquals(Optional.of("a"), election.leader());
                mayEnd.complete(true);
                assertEquals(
                        List.of("work ended", "a lost", "b won"),
                        List.of(events.take(), events.take(), events.take()));
            }
            assertEquals(List.of("b lost", "a won"), List.of(events.take(), events.take()));
        }
    }

    /// It waits out the TTL, and the lease must last until the work has begun.
    @Test
    @Tag("long")
    void aCandidateStaysOutUntilItsWorkHasReturned() throws InterruptedException {
        Election quick = new Election(store, "boss", Duration.ofSeconds(3));
        try (Candidacy stuck =
                quick.nominate("a", _ -> events.add("won"), () -> events.add("lost"))) {
            assertEquals("won", events.take());
            var mayEnd = new CompletableFuture<Boolean>();
            var _ = work(stuck, mayEnd);
            stuck.resign();
            assertEquals("interrupted, leading: false", events.take());
            assertEquals("lost", events.take());

            try (var _ = election.campaign("b", Await.PATIENCE).orElseThrow()) {
                assertTrue(stuck.problem().orElseThrow().contains("ignores its interrupt"));
                assertEquals(1, candidates().size());
                mayEnd.complete(true);
                Await.until("no problem", () -> stuck.problem().isEmpty());
            }
            assertEquals(List.of("work ended", "won"), List.of(events.take(), events.take()));
        }
    }

    @Test
    @Tag("long")
    void aCallbackThatNeverReturnsDoesNotKeepTheLeadership() throws InterruptedException {
        CompletableFuture<Boolean> never = new CompletableFuture<>();
        Candidacy stuck =
                new Election(store, "boss", Duration.ofSeconds(1))
                        .nominate("a", _ -> events.add("won"), never::join);
        assertEquals("won", events.take());
        stuck.close();
        assertEquals(List.of(), candidates());
        never.complete(true);
    }

    @Test
    void workMayCloseItsOwnCandidacy() throws InterruptedException {
        Candidacy candidacy = nominate("a");
        assertEquals("a won", events.take());
        assertTrue(
                candidacy.runIfLeader(_ -> {
                    candidacy.close();
                    assertFalse(Thread.interrupted());
                    assertEquals("a lost", events.poll());
                    assertEquals(List.of(), candidates());
                }));
    }

    private static void awaitInterrupt() {
        assertThrows(InterruptedException.class, new CountDownLatch(1)::await);
    }

    @Test
    void nestedWorkLeavesTheInterruptOfTheOuterWork() throws InterruptedException {
        try (Candidacy outer = nominate("a");
                Candidacy inner =
                        new Election(store, "deputy", LONG)
                                .nominate("b", _ -> events.add("b won"), () -> {})) {
            List<String> both = List.of(events.take(), events.take());
            assertEquals(Set.of("a won", "b won"), Set.copyOf(both));
            assertTrue(
                    outer.runIfLeader(_ -> {
                        assertTrue(
                                inner.runIfLeader(_ -> {
                                    outer.resign();
                                    inner.resign();
                                    // The outer one is interrupted first, and the inner one next.
                                    awaitInterrupt();
                                    awaitInterrupt();
                                }));
                        assertTrue(Thread.currentThread().isInterrupted());
                    }));
            assertFalse(Thread.interrupted());
        }
    }
}
