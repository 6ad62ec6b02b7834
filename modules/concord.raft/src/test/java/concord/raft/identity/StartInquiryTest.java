package concord.raft.identity;

import static concord.raft.Cases.forAll;
import static concord.raft.identity.IdleMember.discovery;
import static concord.raft.identity.IdleMember.handshake;
import static concord.raft.identity.IdleMember.hasStopped;
import static concord.raft.identity.IdleMember.meeting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import concord.core.ConcordException;
import concord.raft.cluster.Configuration;
import concord.raft.cluster.Lineage;
import concord.raft.cluster.Peer;
import concord.raft.cluster.Sighting;
import concord.raft.disk.RepairAdvice;
import concord.raft.health.HealthReport;
import concord.raft.message.Capabilities;
import concord.raft.message.Handshake;
import concord.raft.message.Introduction;
import concord.raft.message.MessageCodec;
import concord.raft.message.Reply;
import concord.raft.wire.PeerCall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The member `n1` asks `a`, `b` and `c`, which answer as the test says.
class StartInquiryTest {

    private static final String CLUSTER = IdleMember.CLUSTER.toString();

    @AutoClose private final IdleMember member;
    private final Map<String, Handshake> answers = new ConcurrentHashMap<>();
    private final Queue<String> announced = new ConcurrentLinkedQueue<>();
    private final Peer self;
    private final Peer a;
    private final Peer b;
    private final Peer c;
    private final Sighting later;

    StartInquiryTest(@TempDir Path root) throws IOException {
        member = new IdleMember(root);
        self = member.self;
        a = other("a");
        b = other("b");
        c = other("c");
        later = member.identity.lineage().reaching(9).sighting();
    }

    /// It accepts an address only at the second attempt.
    private Peer other(String id) {
        return member.other(
                id,
                call -> {
                    if (call == PeerCall.HELLO) {
                        return Optional.ofNullable(answers.get(id)).orElseThrow().encoded();
                    }
                    String problem = announced.contains(id) ? "" : "the connection is broken";
                    announced.add(id);
                    return MessageCodec.encode(
                            new Reply.AddressCheck(
                                    problem, Optional.empty(), Optional.empty(), false));
                });
    }

    private void witness(Peer at, String node, String cluster, String directory) {
        answers.put(at.id(), handshake(node, cluster, meeting(Lineage.of(directory), later)));
    }

    private StaleCopyDetector ask(Configuration stored, Peer... discovered) {
        StaleCopyDetector detector = member.detector();
        new StartInquiry(member.context, detector).ask(stored, discovery(discovered));
        return detector;
    }

    @Test
    void aVoterAsksAllThatItFindsAndALearnerOnlyTheVoters() {
        forAll(any -> {
            boolean votes = any.flag();
            Peer knowing = any.of(a, b, c);
            answers.clear();
            witness(knowing, knowing.id(), CLUSTER, knowing.directory());
            Configuration stored =
                    votes
                            ? member.configure(3, List.of(self, a), List.of(b))
                            : member.configure(3, List.of(a), List.of(self, b));
            assertEquals(votes || knowing.equals(a), hasStopped(ask(stored, c)));
        });
    }

    @Test
    void aWitnessThatWasAwayAtTheStartIsHeardByALaterProbe() {
        StaleCopyDetector detector = ask(member.configure(3, List.of(self, a), List.of()));
        witness(a, "a", CLUSTER, "a");
        member.health(detector, () -> {}).learnCapabilities();
        assertTrue(hasStopped(detector));
        assertEquals(Sighting.NONE, member.identity.sighting("a"), "the witness may be a clone");
    }

    @Test
    void aCopyIsDispensableOnlyIfTheSilentVotersAreNoMajorityOfEitherHalf() {
        witness(a, "a", CLUSTER, "a");
        forAll(any -> {
            List<Peer> voters = List.of(self, a, b, c).subList(0, any.between(1, 4));
            List<Peer> oldVoters = any.of(List.of(), List.of(self, b));
            int wrong = any.between(0, 3);
            witness(
                    b,
                    wrong == 1 ? "bb" : "b",
                    wrong == 2 ? "other" : CLUSTER,
                    wrong == 3 ? "bb" : "b");
            List<Peer> silent = wrong == 0 ? List.of(self, c) : List.of(self, b, c);
            StaleCopyDetector detector = ask(member.configure(3, voters, List.of(), oldVoters), a);
            assertEquals(
                    Stream.of(voters, oldVoters)
                            .noneMatch(half ->
                                    half.stream().filter(silent::contains).count()
                                            > half.size() / 2),
                    RepairAdvice.isRefusal(detector.refusal(member.data).orElseThrow()));
        });
    }

    @Test
    void anotherProcessIsFoundAtAnyAddressThatIsKnownForThisMember() {
        Peer moved = new Peer("n1", b.address());
        forAll(any -> {
            boolean isStored = any.flag();
            String directory = any.of(self.directory(), "other");
            witness(b, "n1", CLUSTER, directory);
            answers.put(
                    "a",
                    new Handshake(
                            "a", "test", CLUSTER, "", isStored ? List.of() : List.of(moved), 3));
            Configuration stored =
                    member.configure(3, List.of(a), List.of(isStored ? moved : self));
            if (directory.equals("other")) {
                assertTrue(hasStopped(ask(stored)));
            } else {
                assertThrows(ConcordException.OpenFailed.class, () -> ask(stored));
            }
        });
    }

    @Test
    void aSoleVoterHasAllThatOthersKnowToBeCommitted() {
        Configuration sole = member.configure(3, List.of(self), List.of(a));
        Configuration shared = member.configure(3, List.of(self, a), List.of());
        answers.put(
                "a",
                handshake("a", CLUSTER, Introduction.NONE)
                        .with(
                                Capabilities.UNREPORTED,
                                new HealthReport(
                                        "",
                                        false,
                                        "",
                                        false,
                                        0,
                                        8,
                                        HealthReport.UNREPORTED.standing()),
                                "",
                                Introduction.NONE));
        forAll(any -> {
            List<Configuration> both = List.of(any.of(sole, shared), any.of(sole, shared));
            int last = any.between(7, 9);
            StaleCopyDetector detector = member.detector();
            var inquiry = new StartInquiry(member.context, detector);
            inquiry.ask(both.getFirst(), discovery());
            inquiry.checkSoleVoter(both.getFirst(), both.getLast(), last);
            assertEquals(last < 8 && !both.contains(shared), hasStopped(detector));
        });
    }

    @Test
    void theStartIsAnnouncedToThoseThatAnsweredUntilTheyAccept() {
        answers.put("a", handshake("a", CLUSTER, Introduction.NONE));
        var inquiry = new StartInquiry(member.context, member.detector());
        inquiry.ask(member.configure(3, List.of(self, a, b), List.of()), discovery());
        inquiry.announceStart().join();
        assertEquals(List.of("a", "a"), List.copyOf(announced));
    }
}
