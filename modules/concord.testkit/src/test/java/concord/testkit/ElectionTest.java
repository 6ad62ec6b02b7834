package concord.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Entry;
import concord.core.Range;
import concord.core.Store;
import concord.core.recipe.Candidacy;
import concord.core.recipe.Election;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The callbacks for leadership won and lost.
@Timeout(120)
class ElectionTest {

    private final Concord concord = Concord.inMemory();
    private final Store store = concord.store();
    private final Election election = new Election(store, "boss", Duration.ofSeconds(6));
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
                            throw new IllegalStateException("expected by the test");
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
}
