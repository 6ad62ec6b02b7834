package concord.raft;

import static concord.raft.Hidden.field;
import static concord.raft.message.Capabilities.OLDEST_PEER_FORMAT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.raft.cluster.Lineage;
import concord.raft.cluster.Sighting;
import concord.raft.disk.directory.Identity;
import concord.raft.identity.StaleCopyDetector;
import concord.raft.message.Introduction;
import concord.raft.message.Message;
import concord.raft.message.Reply;
import concord.raft.peer.Links;
import concord.raft.wire.PeerCall;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A clone from a restore drill reaches the original. One JVM cannot give two members the same
/// address, so the test makes the calls of the clone.
@Timeout(60)
class RunningCloneTest {

    /// The original has not written since the copy, so the clone looks like a restart of `n3`.
    @Test
    void aWorkingMajorityRejectsACloneRaisesAnAlarmAndGoesOn(@TempDir Path directory) {
        try (var members = new Engines(directory, 3, Map.of())) {
            members.open(
                    Map.of(
                            "n1",
                            OLDEST_PEER_FORMAT,
                            "n2",
                            OLDEST_PEER_FORMAT,
                            "n3",
                            OLDEST_PEER_FORMAT));
            Lineage clone = restarted(members, "n3");
            members.of("n1").cluster().transfer("n1");
            members.close("n3");
            members.add("n2", OLDEST_PEER_FORMAT, 1);

            List<String> originals = List.of("n1", "n2");
            Durable.await(() -> {
                originals.forEach(it -> assertTrue(call(members, it, clone).isPresent()));
                return originals.stream().noneMatch(it -> members.of(it).alarms().isEmpty());
            });

            for (String id : originals) {
                members.add(id, OLDEST_PEER_FORMAT, 1);
                assertEquals(Optional.empty(), members.of(id).status().problem());
                assertTrue(members.of(id).alarms().getFirst().contains("a process named n3"));
            }
        }
    }

    /// The clone of `n3` knows nothing against `n2`, whose own clone has not run.
    @Test
    @Tag("long")
    void aCloneThatHasChallengedTheLeaderGetsNoVoteOnceThatIsGone(@TempDir Path directory) {
        try (var members = new Engines(directory, 3, Map.of())) {
            members.open(
                    Map.of(
                            "n1",
                            OLDEST_PEER_FORMAT,
                            "n2",
                            OLDEST_PEER_FORMAT,
                            "n3",
                            OLDEST_PEER_FORMAT));
            members.of("n1").cluster().transfer("n1");
            Durable.await(() -> !identity(members, "n2").sighting("n3").equals(Sighting.NONE));
            Lineage clone = restarted(members, "n3");
            Lineage restart = identity(members, "n3").lineage().next(2, 1_000);
            StaleCopyDetector detector = detector(members, "n2");
            Durable.await(() -> {
                var leading = new Introduction(clone, "n2", "", Sighting.NONE, 99, -1);
                var _ = detector.objection(PeerCall.APPEND, "n3", leading);
                return !detector.alarms().isEmpty();
            });

            members.close("n3");
            members.close("n1");

            Predicate<Lineage> getsVote =
                    it ->
                            detector.objection(
                                            PeerCall.VOTE,
                                            "n3",
                                            new Introduction(it, "n2", "", Sighting.NONE, 0, -1))
                                    .isEmpty();
            Durable.await(() -> members.of("n2").status().leader().isEmpty());
            assertFalse(getsVote.test(clone));
            Durable.await(() -> getsVote.test(restart));
        }
    }

    /// The clone that sends a request has the name of a voter, or that of the recipient itself.
    @Test
    @Tag("long")
    void aCloneCanNeitherStopNorRemoveAMember(@TempDir Path directory) {
        var autopilot = Map.of("cluster.autopilot", "true");
        try (var members =
                new Engines(
                        directory, 3, Map.of("n1", autopilot, "n2", autopilot, "n3", autopilot))) {
            members.open(
                    Map.of(
                            "n1",
                            OLDEST_PEER_FORMAT,
                            "n2",
                            OLDEST_PEER_FORMAT,
                            "n3",
                            OLDEST_PEER_FORMAT));
            members.of("n1").cluster().transfer("n1");
            Durable.await(() -> !identity(members, "n1").sighting("n3").equals(Sighting.NONE));

            for (String name : List.of("n1", "n3")) {
                String run = identity(members, name).directory() + "/1";
                tell(members, name, new Message.Stop(1, run));
                tell(members, name, new Message.JoinOrLeave(members.address(name), true, run));
            }

            members.add("n1", OLDEST_PEER_FORMAT, 1);
            var requests =
                    field(members.of("n1"), "mode", "part", "membership", "messages", "requests");
            assertEquals(Map.of(), field(requests, "pending"));
        }
    }

    /// No probe meets the next run of a member that has left, so it would wait in vain.
    @Test
    @Tag("long")
    void aRunOutsideTheClusterNeedsNoMeetingToLeave(@TempDir Path directory) {
        var autopilot = Map.of("cluster.autopilot", "true");
        var leaving = Map.of("cluster.autopilot", "true", "cluster.leave-on-stop", "true");
        try (var members =
                new Engines(
                        directory, 3, Map.of("n1", autopilot, "n2", autopilot, "n3", leaving))) {
            members.open(
                    Map.of(
                            "n1",
                            OLDEST_PEER_FORMAT,
                            "n2",
                            OLDEST_PEER_FORMAT,
                            "n3",
                            OLDEST_PEER_FORMAT));
            members.of("n1").cluster().transfer("n1");
            Durable.await(() -> !identity(members, "n1").sighting("n3").equals(Sighting.NONE));
            String nextRun = identity(members, "n3").directory() + "/1";
            members.close("n3");

            var request = new Message.JoinOrLeave(members.address("n3"), true, nextRun);
            Reply out = Reply.JoinReply.of(Reply.JoinState.OUT);
            Durable.await(() -> tell(members, "n3", request).equals(out));
        }
    }

    /// Sends a message to `n1` under the name of a member.
    private static Reply tell(Engines members, String sender, Message message) {
        String cluster = members.of("n1").cluster().identity().id();
        try (var links = new Links(sender, () -> cluster, null, 1 << 20)) {
            return message.send(links, members.address("n1"), Duration.ofSeconds(20)).join();
        }
    }

    /// The clone has met a clone of the member that it calls.
    private static Optional<String> call(Engines members, String to, Lineage clone) {
        var said = new Introduction(clone, to, "", restarted(members, to).sighting(), 0, -1);
        return detector(members, to).objection(PeerCall.VOTE, "n3", said);
    }

    private static StaleCopyDetector detector(Engines members, String id) {
        return (StaleCopyDetector) field(members.of(id), "mode", "part", "staleCopies");
    }

    private static Lineage restarted(Engines members, String id) {
        return identity(members, id).lineage().next(1, 1_000);
    }

    private static Identity identity(Engines members, String id) {
        return (Identity) field(members.of(id), "files", "identity");
    }
}
