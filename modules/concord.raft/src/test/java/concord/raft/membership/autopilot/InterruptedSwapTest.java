package concord.raft.membership.autopilot;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Role;
import concord.core.Store;
import concord.core.Value;
import concord.raft.LostAppends;
import concord.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A learner takes a voter's place, and the leader fails in the middle of the change.
@Tag("long")
@Timeout(120)
class InterruptedSwapTest {

    private static final String VOTE = "RaftServerImpl.requestVote";

    @TempDir Path directory;

    private Fleet fleet;
    private String leader;
    private String stays;
    private String goes;

    @BeforeEach
    void form() {
        fleet = new Fleet(directory).set("cluster.leave-on-stop", "true");
        fleet.start("a", "b", "c", "d").awaitRest(3);
        leader = fleet.leader();
        stays = fleet.named(Role.FOLLOWER).getFirst();
        goes = fleet.named(Role.FOLLOWER).getLast();
    }

    @AfterEach
    void end() {
        CodeInjectionForTesting.remove(VOTE);
        fleet.close();
    }

    /// The staying voter lacks the first entry of the change, so only the leaving one can win.
    @Test
    void theLeavingVoterCompletesTheChange() {
        fleet.network().cut(fleet.id(leader), fleet.id(stays));
        Concord leaver = fleet.get(goes);
        String successor = fleet.id("d");
        fleet.network().slow(successor, fleet.id(leader), Duration.ofMillis(400));
        CompletableFuture<Void> left =
                CompletableFuture.runAsync(() -> fleet.stop(goes), Thread.ofPlatform()::start);
        Await.until(
                () -> "the first entry",
                Await.PATIENCE,
                () -> leaver.quorum().voters().contains(successor));

        fleet.kill(leader);
        fleet.network().heal();
        left.join();

        fleet.get(stays).store().timeout(Await.PATIENCE).put("key", Value.of(1));
        assertTrue(fleet.get(stays).quorum().voters().contains(successor));
    }

    /// The staying voter has missed the whole change, and must vote for a member that it does not
    /// know.
    @Test
    void aLaggingVoterElectsAStranger() {
        fleet.stop("d");
        fleet.network().isolate(fleet.id(stays));
        fleet.start("e");
        fleet.stop(goes);

        fleet.kill(leader);
        fleet.network().heal();

        fleet.get(stays).store().timeout(Await.PATIENCE).put("key", Value.of(1));
    }

    /// The first entry of the change reaches only the successor, and there is an election. The two
    /// other old voters could still elect a leader of their own, so nothing may commit without
    /// them.
    @Test
    void aNewLeaderNeedsTheOldMajorityToo() {
        Set<String> unaware = Set.of(fleet.id(stays), fleet.id(goes));
        String successor = fleet.id("d");
        fleet.get("d").store().put("before", Value.of(1));
        var losses =
                new LostAppends(
                        fleet.get(leader),
                        (to, append) -> unaware.contains(to) && append.getEntriesCount() > 0);
        CodeInjectionForTesting.put(
                VOTE, (_, from, _) -> refuse(unaware.contains(from.toString())));
        CompletableFuture<Void> left =
                CompletableFuture.runAsync(() -> fleet.stop(goes), Thread.ofPlatform()::start);
        Await.until("the first entry", () -> fleet.get("d").quorum().voters().contains(successor));
        long term = fleet.get(leader).status().term();
        fleet.network().isolate(fleet.id(leader));
        Await.until(
                "no leader",
                () -> fleet.named(Role.LEADER).isEmpty() || fleet.get("d").status().term() > term);
        fleet.network().heal();
        Await.until("a new leader", () -> fleet.get(fleet.leader()).status().term() > term);
        Store store = fleet.get(fleet.leader()).store();

        assertThrows(
                ConcordException.class,
                () -> store.timeout(Duration.ofSeconds(2)).put("key", Value.of(1)));

        losses.close();
        store.timeout(Await.PATIENCE).put("key", Value.of(2));
        left.join();
    }

    private static boolean refuse(boolean does) {
        if (does) {
            throw new IllegalStateException("the test loses this message");
        }
        return false;
    }
}
