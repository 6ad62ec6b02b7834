package concord.raft.message;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.ErrorCode;
import concord.core.Member;
import concord.core.Role;
import concord.core.WriteOutcome;
import concord.core.request.Seat;
import concord.core.request.Seating;
import concord.core.value.FailureDetail;
import concord.raft.cluster.ClusterProposal;
import concord.raft.cluster.Endpoint;
import concord.raft.cluster.Json;
import concord.raft.cluster.Peer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Pins the bytes, since members of the last release send and expect them.
class MessageCodecTest {

    private static final Endpoint ADDRESS = new Endpoint("host", 7000);
    private static final ClusterProposal PROPOSAL =
            new ClusterProposal("c", "a", List.of(new Peer("a", ADDRESS)));
    private static final String PROPOSED =
            "{'cluster':'c','coordinator':'a','members':[{'id':'a','address':'host:7000'}],";
    private static final RestoreState STATE =
            new RestoreState("a", "s", "c", Set.of("a"), Map.of("a", "t"));
    private static final String RESTORED =
            "{'node':'a','seed':'s','entered':'c','founders':['a'],'tickets':{'a':'t'},";
    private static final Cluster.StateHashes HASHES = new Cluster.StateHashes(7, Map.of("a", "h"));

    @Test
    void messagesKeepTheirBytes() {
        pin(new Message.Agree(PROPOSAL), PROPOSED + "'do':'agree'}");
        pin(new Message.Withdraw(PROPOSAL), PROPOSED + "'do':'forget'}");
        pin(
                new Message.Invite("c", "n", 7, 2, false),
                "{'do':'join','cluster':'c','name':'n','joinedAt':7,'term':2}");
        pin(new Message.Restored(STATE, "c"), RESTORED + "'do':'reunite','enters':'c'}");
        pin(new Message.Move(ADDRESS), "{'do':'move','address':'host:7000'}");
        pin(new Message.Diverged(HASHES), "{'do':'diverged','index':7,'hashes':{'a':'h'}}");
        pin(new Message.Stop(7, "d/1"), "{'do':'stop','index':7,'run':'d/1'}");
        pin(
                new Message.JoinOrLeave(ADDRESS, true, "d/1"),
                "{'do':'enrol','address':'host:7000','leaving':true,'run':'d/1'}");
        pin(new Message.ListMembers(), "{'do':'members'}");
        pin(new Message.CompareStates(), "{'do':'compare'}");
        pin(Message.Add.learner("a", "h:1"), "{'do':'learn','id':'a','address':'h:1'}");
        pin(new Message.Add("a", "h:1", "", false), "{'do':'add','id':'a','address':'h:1'}");
        pin(
                new Message.Add("a", "h:1", "b", true),
                "{'do':'add','id':'a','address':'h:1','replaces':'b','atOnce':true}");
        pin(new Message.Remove("a"), "{'do':'remove','id':'a'}");
        pin(new Message.Transfer("a"), "{'do':'transfer','id':'a'}");
        pin(
                new Message.ChangeSeat(Seating.Change.MOVE, new Seat(7, "a", "h:1", true)),
                "{'number':7,'name':'a','address':'h:1','votes':true,'do':'seat','change':'MOVE'}");
    }

    @Test
    void repliesKeepTheirBytes() {
        assertArrayEquals(new byte[0], MessageCodec.encode(new Reply.Received()));
        assertEquals(new Reply.Received(), MessageCodec.reply(new byte[0]));
        pin("done", new Reply.Done(), "{}");
        pin("moved", new Reply.NotLeader(), "{}");
        assertEquals(
                new Reply.NotLeader(), MessageCodec.reply(bytes("{'moved':true,'type':'moved'}")));
        pin(
                "error",
                new Reply.Failed(ErrorCode.NOT_FOUND, FailureDetail.NO_LEASE, "m", false),
                "{'error':{'code':'NOT_FOUND','detail':'NO_LEASE','message':'m'}}");
        pin(
                "members",
                new Reply.Members(List.of(new Member("a", "h:1", Role.LEARNER, -1))),
                "{'members':[{'id':'a','address':'h:1','role':'LEARNER','lag':-1}]}");
        pin("hashes", new Reply.Compared(HASHES), "{'index':7,'hashes':{'a':'h'}}");
        pin("replaced", new Reply.Added(false), "{'replaced':false}");
        pin("backs", new Reply.Vote(STATE, "t"), RESTORED + "'backs':'t'}");
        pin("standing", Reply.JoinReply.of(Reply.JoinState.IN), "{'standing':'IN','detail':''}");
        pin(
                "leads",
                new Reply.AddressCheck("", Optional.empty(), Optional.empty(), true),
                "{'problem':'','leads':true}");
        pin(
                "leads",
                new Reply.AddressCheck("p", Optional.of(ADDRESS), Optional.of(ADDRESS), false),
                "{'problem':'p','leader':'host:7000','runningAt':'host:7000','leads':false}");
    }

    @Test
    void anOlderInvitationLacksItsPosition() {
        assertEquals(
                Optional.of(new Message.Invite("c", "n", ClusterProposal.UNKNOWN, 0, false)),
                MessageCodec.message(bytes("{'do':'join','cluster':'c','name':'n'}")));
    }

    @Test
    void aLaterMessageIsNotMistakenForAKnownOne() {
        assertEquals(Optional.empty(), MessageCodec.message(bytes("{'do':'demote','id':'a'}")));
    }

    private static void pin(Message message, String json) {
        assertArrayEquals(bytes(json), MessageCodec.encode(message), json);
        assertEquals(Optional.of(message), MessageCodec.message(bytes(json)));
    }

    @Test
    void anUnknownReplyIsRefused() {
        for (String json :
                List.of(
                        "{'type':'queued'}",
                        "{'type':'queued','moved':true}",
                        "{'queued':1}",
                        "{}")) {
            assertThrows(
                    IllegalArgumentException.class, () -> MessageCodec.reply(bytes(json)), json);
        }
    }

    @Test
    void aDetailOfALaterReleaseIsNone() {
        String error = "{'code':'CONDITION_FAILED','detail':'OF_A_LATER_RELEASE','message':'m'}";
        assertEquals(FailureDetail.NONE, detail("{'type':'error','error':" + error + "}"));
    }

    @Test
    void aDetailArrivesWhateverTheWords() {
        var sent =
                FailureDetail.NO_MAJORITY
                        .mark(new ConcordException.Unavailable("reworded"))
                        .withOutcome(WriteOutcome.NOT_APPLIED);
        assertEquals(
                FailureDetail.NO_MAJORITY,
                detail(
                        new String(
                                MessageCodec.encode(Reply.Failed.of(sent)),
                                StandardCharsets.UTF_8)));
    }

    private static FailureDetail detail(String json) {
        return FailureDetail.of(((Reply.Failed) MessageCodec.reply(bytes(json))).exception());
    }

    /// @param json the reply without its type
    private static void pin(String type, Reply reply, String json) {
        byte[] typed = Json.bytes(((ObjectNode) Json.read(bytes(json))).put("type", type));
        assertArrayEquals(typed, MessageCodec.encode(reply), json);
        assertEquals(reply, MessageCodec.reply(typed));
    }

    private static byte[] bytes(String json) {
        return json.replace("'", "\"").getBytes(StandardCharsets.UTF_8);
    }
}
