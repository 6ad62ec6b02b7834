package concord.raft.membership.autopilot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.Concord;
import concord.core.Consistency;
import concord.core.Quorum;
import concord.core.Role;
import concord.core.Store;
import concord.core.Value;
import concord.raft.Brakes;
import concord.testkit.Await;
import concord.testkit.ManualClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Clusters whose members come and go without a command.
@Timeout(120)
class AutopilotTest {

    @TempDir Path directory;

    @Test
    void aLearnerServesAllCallsAndTakesTheVoteOfAMemberThatLeaves() {
        try (Fleet fleet = new Fleet(directory).set("cluster.leave-on-stop", "true")) {
            fleet.start("a", "b", "c", "d").awaitRest(3);
            assertEquals(List.of("d"), fleet.named(Role.LEARNER));
            Store learner = fleet.get("d").store();
            learner.put("from-learner", Value.of(1));
            for (Consistency level : List.of(Consistency.LEADER, Consistency.STRONG)) {
                long revision = fleet.get("a").store().put("key", Value.of(2)).revision();
                assertEquals(
                        revision, learner.reading(level).get("key").orElseThrow().modRevision());
            }
            assertEquals(Role.LEARNER, fleet.get("a").cluster().members().getLast().role());
            assertEquals(4, fleet.get("d").cluster().compareStates().hashes().size());

            String leader = fleet.leader();
            String leaver = fleet.id(leader);
            fleet.stop(leader);

            fleet.awaitRest(3);
            assertEquals(1, fleet.get("d").quorum().tolerance());
            learner.put("after", Value.of(3));
            String reason = leaver + " leaves; " + fleet.id("d") + " gets a vote";
            fleet.awaitDecision("d", reason::equals);
        }
    }

    /// Its name is the lowest, so it would be the first choice.
    @Test
    @Tag("long")
    void anInstanceWithTheLearnerSettingIsNoFounderAndTakesNoVote() {
        try (Fleet fleet = new Fleet(directory).set("cluster.bootstrap-expect", "1")) {
            var learner = fleet.list("b").set("cluster.learner", "true").begin("a").getFirst();
            fleet.set("cluster.learner", "false").start("b");
            learner.join();
            fleet.start("c").awaitRest(2);
            assertEquals(List.of("a"), fleet.named(Role.LEARNER));
        }
    }

    @Test
    @Tag("long")
    void aMemberThatWasAddedAsALearnerStaysOneWhenTheAutopilotDropsAndAdmitsIt() {
        try (Fleet fleet = new Fleet(directory).set("cluster.bootstrap-expect", "1")) {
            fleet.set("cluster.autopilot", "false").start("a");
            var learner = fleet.begin("b").getFirst();
            fleet.get("a").cluster().addLearner("b", fleet.address("b"));
            learner.join();
            fleet.stop("a", "b");

            fleet.set("cluster.autopilot", "true").set("cluster.leave-on-stop", "true");
            fleet.start("a", "b").stop("b");
            fleet.awaitRest(1);
            fleet.start("b").start("c").awaitRest(2);
            assertEquals(List.of("b"), fleet.named(Role.LEARNER));
        }
    }

    @Test
    @Tag("long")
    void membersJoinWhileTheirClockStandsStillAndALostOneIsReplacedWhenItMoves() {
        var clock = new ManualClock(Instant.EPOCH);
        try (Fleet fleet = new Fleet(directory).on(clock).set("cluster.replace-after", "1h")) {
            fleet.start("a", "b", "c", "d").awaitRest(3);
            fleet.kill(fleet.named(Role.FOLLOWER).getFirst());
            Await.until(
                    "the learner votes",
                    () -> {
                        clock.advance(Duration.ofMinutes(10));
                        return fleet.named(Role.LEARNER).isEmpty();
                    });
            fleet.awaitRest(3);
        }
    }

    @Test
    @Tag("long")
    void allInstancesAreReplacedAtOnceAndTheClusterShrinksToOneAndGrows() {
        try (Fleet fleet = new Fleet(directory).set("cluster.leave-on-stop", "true")) {
            fleet.start("a", "b", "c").start("d", "e", "f");
            Store store = fleet.get("f").store();
            AtomicBoolean isDone = new AtomicBoolean();
            CompletableFuture<Long> writes =
                    CompletableFuture.supplyAsync(
                            () -> {
                                long count = 0;
                                do {
                                    store.put("count", Value.of(++count));
                                } while (!isDone.get());
                                return count;
                            },
                            Thread.ofPlatform()::start);

            fleet.stop("a", "b", "c");
            assertEquals(3, fleet.get("f").quorum().voters().size());
            fleet.awaitRest(3);
            fleet.stop("d", "e");
            fleet.awaitRest(1);
            fleet.start("g", "h").awaitRest(3);

            isDone.set(true);
            assertEquals(
                    writes.join(), fleet.get("h").store().get("count").orElseThrow().version());
            fleet.stop("f", "g", "h");
        }
    }

    @Test
    @Tag("long")
    void aDroppedMemberReturnsAndARemovedOneStaysOut() {
        try (Fleet fleet = new Fleet(directory).set("cluster.replace-after", "4s")) {
            fleet.start("a", "b", "c", "d").awaitRest(3);
            String away = fleet.named(Role.FOLLOWER).getFirst();
            String id = fleet.id(away);
            fleet.network().isolate(id);
            Await.until(
                    () -> "d to vote", Await.PATIENCE, () -> fleet.named(Role.LEARNER).isEmpty());
            fleet.get("d").store().put("key", Value.of(1));

            fleet.network().heal();
            fleet.awaitRest(3);
            assertEquals(List.of(away), fleet.named(Role.LEARNER));
            assertTrue(fleet.get(away).store().get("key").isPresent());

            fleet.stop(away);
            fleet.get("d").cluster().remove(id);
            fleet.get("d").cluster().transfer(fleet.id("d"));
            CompletableFuture<Concord> again = fleet.begin(away).getFirst();
            assertMentions(
                    assertThrows(CompletionException.class, again::join), id + " was removed");
        }
    }

    @Test
    @Tag("long")
    void aRestartChangesNothingAndAnEmptyDiskIsANewMember() throws IOException {
        try (Fleet fleet = new Fleet(directory)) {
            fleet.start("a", "b", "c", "d").awaitRest(3);
            Quorum before = fleet.get("d").quorum();
            fleet.stop("a", "b", "c", "d");
            fleet.start("a", "b", "c", "d").awaitRest(3);
            assertEquals(before.voters(), fleet.get("d").quorum().voters());
            assertEquals(before.decisions(), fleet.get("d").quorum().decisions());

            String old = fleet.id("a");
            fleet.kill("a");
            Files.move(fleet.directory("a"), directory.resolve("lost"));
            fleet.start("a");

            assertNotEquals(old, fleet.id("a"));
            assertEquals(Role.LEARNER, fleet.get("a").status().role());
            assertEquals(before.voters(), fleet.get("a").quorum().voters());
        }
    }

    @Test
    @Tag("long")
    void aLostMajorityIsNamedAndNoSecondClusterForms() {
        try (Fleet fleet = new Fleet(directory).set("cluster.replace-after", "4s")) {
            fleet.start("a", "b", "c", "d").awaitRest(3);
            String lost = "the majority is lost, as " + fleet.id("a") + ", " + fleet.id("b");
            fleet.network().isolate(fleet.id("b"));
            fleet.kill("a");
            fleet.kill("b");
            for (Concord survivor : fleet.members()) {
                Await.until(
                        () -> lost + " in " + survivor.status(),
                        Await.PATIENCE,
                        () -> survivor.status().problem().orElse("").contains(lost));
                Await.until("its tolerance", () -> survivor.quorum().tolerance() == -1);
            }

            fleet.set("cluster.open-timeout", "5s");
            for (CompletableFuture<Concord> opening : fleet.begin("e", "f", "g")) {
                assertMentions(assertThrows(CompletionException.class, opening::join), lost);
            }
        }
    }

    @Test
    @Tag("long")
    void newInstancesDoNotFormAClusterWhileAnAddressIsSilent() {
        try (Fleet fleet = new Fleet(directory).set("cluster.bootstrap-expect", "1")) {
            fleet.start("old").network().isolate(fleet.id("old"));

            CompletableFuture<Concord> opening =
                    fleet.set("cluster.open-timeout", "5s").begin("new").getFirst();

            assertMentions(
                    assertThrows(CompletionException.class, opening::join),
                    "Waiting until every discovered address answers");
        }
    }

    @Test
    @Tag("long")
    void aLeavingVoterOutwaitsAShortLossOfTheMajority() {
        try (Fleet fleet =
                new Fleet(directory)
                        .set("cluster.bootstrap-expect", "2")
                        .set("cluster.leave-on-stop", "true")) {
            fleet.start("a", "b").awaitRest(2);
            Concord leaver = fleet.get("a");
            fleet.network().isolate(fleet.id("b"));
            Await.until("the loss", () -> leaver.quorum().tolerance() < 0);

            var stop =
                    CompletableFuture.runAsync(() -> fleet.stop("a"), Thread.ofPlatform()::start);
            assertThrows(TimeoutException.class, () -> stop.get(5, TimeUnit.SECONDS));
            fleet.network().heal();
            stop.join();
            fleet.awaitRest(1);
        }
    }

    @Test
    @Tag("long")
    void aVoterWhoseDiskHangsIsReplaced() {
        try (Fleet fleet = new Fleet(directory).set("cluster.replace-after", "4s")) {
            fleet.start("a", "b", "c", "d").awaitRest(3);
            String stalled = fleet.named(Role.FOLLOWER).getFirst();
            fleet.brakes(stalled).hold(Brakes.On.SYNC);
            fleet.get("d").store().put("key", Value.of(1));
            Await.until(
                    () -> "d to vote",
                    Await.PATIENCE,
                    () -> fleet.get("d").status().role() != Role.LEARNER);

            fleet.brakes(stalled).release();
            fleet.awaitRest(3);
            // The quorum lists the new voters during the change, while the old ones still vote.
            Await.until(
                    () -> stalled + " as the only learner, not " + fleet.named(Role.LEARNER),
                    Await.PATIENCE,
                    () -> fleet.named(Role.LEARNER).equals(List.of(stalled)));
        }
    }

    @Test
    @Tag("long")
    void aMemberThatCannotStoreAConfigurationStops() throws IOException {
        try (Fleet fleet =
                new Fleet(directory)
                        .set("cluster.bootstrap-expect", "1")
                        .set("cluster.voters", "1")) {
            Concord learner = fleet.start("a").start("b").get("b");
            fleet.awaitRest(1);
            Path group =
                    fleet.directory("b").resolve("raft").resolve(learner.cluster().identity().id());
            Files.createDirectories(group.resolve("current/raft-meta.conf.tmp/in-the-way"));
            fleet.start("c");
            Await.until("its stop", () -> learner.status().role() == Role.STOPPED);
        }
    }

    private static void assertMentions(Throwable failure, String text) {
        assertTrue(String.valueOf(failure.getMessage()).contains(text), failure::getMessage);
    }

    @Test
    @Tag("long")
    void theVotesMoveToDifferentZones() {
        try (Fleet zoned = new Fleet(directory.resolve("zoned"))) {
            zoned.set("cluster.zone", "one").start("a", "b", "c");
            zoned.set("cluster.zone", "two").start("d").set("cluster.zone", "three").start("e");
            Await.until(
                    "votes in all zones",
                    () ->
                            zoned.get("d")
                                    .quorum()
                                    .voters()
                                    .containsAll(List.of(zoned.id("d"), zoned.id("e"))));
            zoned.awaitRest(3);
        }
    }
}
