package concord.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Change;
import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Put;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.facade.StoreFacade;
import concord.core.recipe.Lock;
import concord.core.request.LeaseRequest;
import concord.core.spi.Event;
import concord.testkit.Await;
import concord.testkit.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Locks in a cluster: their rounds, and attempts that fail.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RecipesClusterTest {

    private static final Duration TTL = Duration.ofSeconds(2);
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /// Longer than a test, so that nothing is renewed and nothing expires.
    private static final Duration LONG_TTL = Duration.ofHours(1);

    private final List<String> rounds = new CopyOnWriteArrayList<>();
    private volatile String counted = "";
    private volatile long countedAfter = Long.MAX_VALUE;

    @TempDir Path directory;

    @Test
    @Tag("long")
    void aFreeLockTakesOneRoundAndItsReleaseAnother() {
        try (TestCluster cluster = countingCluster()) {
            Lock lock = new Lock(follower(cluster, 0).store(), "jobs", LONG_TTL);
            countFromNow(cluster);
            Lock.Held held = lock.acquire(PATIENCE).orElseThrow();
            assertEquals(List.of("entry"), rounds(1));
            held.close();
            assertEquals(List.of("entry", "entry"), rounds(2));
        }
    }

    @Test
    @Tag("long")
    void aHandoverTakesOneRound() {
        try (TestCluster cluster = countingCluster()) {
            Concord waiter = follower(cluster, 0);
            Lock.Held first =
                    new Lock(follower(cluster, 1).store(), "jobs", LONG_TTL)
                            .acquire(PATIENCE)
                            .orElseThrow();
            countFromNow(cluster);
            var next =
                    CompletableFuture.supplyAsync(
                            () -> new Lock(waiter.store(), "jobs", LONG_TTL).acquire(PATIENCE));
            assertEquals(List.of("entry"), rounds(1));
            assertFalse(next.isDone());
            first.close();
            try (Lock.Held second = next.join().orElseThrow()) {
                assertEquals(List.of("entry", "entry"), rounds(2));
                assertTrue(second.token() > first.token());
            }
        }
    }

    @Test
    @Tag("long")
    void anAttemptThatIsAppliedAfterItsTimeoutDoesNotKeepTheLock() {
        try (TestCluster cluster = countingCluster()) {
            Concord cutOff = follower(cluster, 0);
            Store others = cluster.awaitLeader().store();
            Lock hurried =
                    new Lock(cutOff.store().timeout(Duration.ofMillis(300)), "jobs", LONG_TTL);
            cutOff.store().put("connected", Value.of(true));
            try (Watcher changes = others.watch(Watch.prefix("locks/jobs/"))) {
                cluster.network().isolate(cutOff.status().node());
                assertThrows(ConcordException.class, () -> hurried.acquire(PATIENCE));
                cluster.network().heal();

                assertEquals(Change.Type.PUT, changes.next().changes().getFirst().type());
                new Lock(others, "jobs", TTL).acquire(PATIENCE).orElseThrow().close();
            }
        }
    }

    @Test
    void anAttemptWhoseLeaseIdIsTakenLeavesThatLeaseAlone() {
        try (Concord member = Concord.open(directory)) {
            StoreFacade store = (StoreFacade) member.store();
            long id = store.leases().grant(LONG_TTL).id();
            var attempt = new LeaseRequest.GrantAndPut(TTL, Put.of("k", Value.of(1)).lease(id));
            assertThrows(
                    ConcordException.ConditionFailed.class,
                    () -> store.handler().handle(attempt, store.context()));
            assertEquals(id, store.leases().keepAlive(id).id());
        }
    }

    /// The member on which it counts is the first follower. Only a test changes the leader.
    private TestCluster countingCluster() {
        TestCluster cluster =
                TestCluster.of(3)
                        .electionTimeout(Duration.ofSeconds(3))
                        .observers(id -> List.of(event -> count(id, event)))
                        .start(directory);
        // Otherwise the leader adds an entry of its own, to bring the log to the newest format.
        cluster.awaitLeader().store().put("first", true);
        counted = follower(cluster, 0).status().node();
        cluster.awaitApplied();
        return cluster;
    }

    /// Leaves out the earlier entries by their index, since their events may still be on the way.
    private void countFromNow(TestCluster cluster) {
        cluster.awaitApplied();
        countedAfter = cluster.member(counted).status().appliedIndex();
        rounds.clear();
    }

    private void count(String member, Event event) {
        if (member.equals(counted)
                && event instanceof Event.Applied it
                && it.index() > countedAfter) {
            rounds.add("entry");
        } else if (member.equals(counted) && event instanceof Event.BarrierPassed) {
            rounds.add("barrier");
        }
    }

    /// An event may arrive after the call that caused it has returned.
    private List<String> rounds(int atLeast) {
        Await.until(atLeast + " rounds", () -> rounds.size() >= atLeast);
        return List.copyOf(rounds);
    }

    private static Concord follower(TestCluster cluster, int number) {
        List<Concord> followers = new ArrayList<>(cluster.members());
        followers.remove(cluster.awaitLeader());
        return followers.get(number);
    }
}
