package concord.raft.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.core.Cluster;
import concord.core.ErrorCode;
import concord.core.Member;
import concord.core.Role;
import concord.core.request.Seating;
import concord.core.value.FailureDetail;
import concord.raft.cluster.ClusterProposal;
import concord.raft.cluster.Endpoint;
import concord.raft.cluster.Json;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// The JSON of each [Message] and [Reply], which members of the last release must understand. A
/// message names its type in the field `do`, and a reply in `type`. [Reply.Received] has no bytes.
public final class MessageCodec {

    private MessageCodec() {}

    /// The wire form of a message.
    public static byte[] encode(Message message) {
        return Json.bytes(
                switch (message) {
                    case Message.Agree it -> it.proposal().json().put("do", "agree");
                    case Message.Withdraw it -> it.proposal().json().put("do", "forget");
                    case Message.Invite it -> {
                        ObjectNode join =
                                verb("join")
                                        .put("cluster", it.cluster())
                                        .put("name", it.name())
                                        .put("joinedAt", it.joinedAt())
                                        .put("term", it.term());
                        yield it.isOpen() ? join.put("open", true) : join;
                    }
                    case Message.Restored it ->
                            it.sender().json().put("do", "reunite").put("enters", it.enters());
                    case Message.Move it -> verb("move").put("address", it.address().toString());
                    case Message.Diverged it -> put(verb("diverged"), it.states());
                    case Message.Stop it ->
                            verb("stop").put("index", it.index()).put("run", it.run());
                    case Message.JoinOrLeave it ->
                            verb("enrol")
                                    .put("address", it.address().toString())
                                    .put("leaving", it.isLeaving())
                                    .put("run", it.run());
                    case Message.ListMembers() -> verb("members");
                    case Message.CompareStates() -> verb("compare");
                    case Message.Add it -> addition(it);
                    case Message.Remove it -> verb("remove").put("id", it.id());
                    case Message.Transfer it -> verb("transfer").put("id", it.id());
                    case Message.ChangeSeat it ->
                            Json.seat(it.seat())
                                    .put("do", "seat")
                                    .put("change", it.change().name());
                });
    }

    /// The wire form of a reply.
    public static byte[] encode(Reply reply) {
        return switch (reply) {
            case Reply.Received() -> new byte[0];
            case Reply.Done() -> typed("done", Json.object());
            case Reply.NotLeader() -> typed("moved", Json.object());
            case Reply.Failed it -> {
                ObjectNode json = Json.object();
                ObjectNode error =
                        json.putObject("error")
                                .put("code", it.code().name())
                                .put("detail", it.detail().name())
                                .put("message", it.message());
                if (it.isUnapplied()) {
                    error.put("unapplied", true);
                }
                yield typed("error", json);
            }
            case Reply.Members it -> {
                ObjectNode json = Json.object();
                it.all().stream().map(MessageCodec::json).forEach(json.putArray("members")::add);
                yield typed("members", json);
            }
            case Reply.Compared it -> typed("hashes", put(Json.object(), it.states()));
            case Reply.Added it ->
                    typed("replaced", Json.object().put("replaced", it.hasReplaced()));
            case Reply.Vote it -> typed("backs", it.from().json().put("backs", it.candidate()));
            case Reply.JoinReply it ->
                    typed(
                            "standing",
                            Json.object()
                                    .put("standing", it.state().name())
                                    .put("detail", it.detail()));
            case Reply.AddressCheck it -> {
                ObjectNode json = Json.object().put("problem", it.problem());
                it.leader().ifPresent(at -> json.put("leader", at.toString()));
                it.runningAt().ifPresent(at -> json.put("runningAt", at.toString()));
                yield typed("leads", json.put("leads", it.leads()));
            }
        };
    }

    private static byte[] typed(String type, ObjectNode fields) {
        return Json.bytes(fields.put("type", type));
    }

    /// Parses a message; empty if its type is from a later release.
    public static Optional<Message> message(byte[] bytes) {
        JsonNode json = Json.read(bytes);
        UnaryOperator<String> text = field -> json.path(field).asText();
        return Optional.ofNullable(
                switch (text.apply("do")) {
                    case "agree" -> new Message.Agree(ClusterProposal.read(json));
                    case "forget" -> new Message.Withdraw(ClusterProposal.read(json));
                    case "join" ->
                            new Message.Invite(
                                    text.apply("cluster"),
                                    text.apply("name"),
                                    json.path("joinedAt").asLong(ClusterProposal.UNKNOWN),
                                    json.path("term").asLong(),
                                    json.path("open").asBoolean());
                    case "reunite" ->
                            new Message.Restored(RestoreState.read(json), text.apply("enters"));
                    case "move" -> new Message.Move(address(json.path("address")));
                    case "diverged" -> new Message.Diverged(states(json));
                    case "stop" -> new Message.Stop(json.path("index").asLong(), text.apply("run"));
                    case "enrol" ->
                            new Message.JoinOrLeave(
                                    address(json.path("address")),
                                    json.path("leaving").asBoolean(),
                                    text.apply("run"));
                    case "members" -> new Message.ListMembers();
                    case "compare" -> new Message.CompareStates();
                    case "add" ->
                            new Message.Add(
                                    text.apply("id"),
                                    text.apply("address"),
                                    text.apply("replaces"),
                                    json.path("atOnce").asBoolean());
                    case "learn" -> Message.Add.learner(text.apply("id"), text.apply("address"));
                    case "remove" -> new Message.Remove(text.apply("id"));
                    case "transfer" -> new Message.Transfer(text.apply("id"));
                    case "seat" ->
                            new Message.ChangeSeat(
                                    Seating.Change.valueOf(text.apply("change")), Json.seat(json));
                    default -> null;
                });
    }

    /// Parses a reply.
    ///
    /// @throws IllegalArgumentException if its type is unknown
    public static Reply reply(byte[] bytes) {
        if (bytes.length == 0) {
            return new Reply.Received();
        }
        JsonNode json = Json.read(bytes);
        String type = json.path("type").asText();
        return switch (type) {
            case "done" -> new Reply.Done();
            case "moved" -> new Reply.NotLeader();
            case "error" -> failure(json.path("error"));
            case "members" ->
                    new Reply.Members(
                            json.path("members").valueStream().map(MessageCodec::member).toList());
            case "hashes" -> new Reply.Compared(states(json));
            case "replaced" -> new Reply.Added(json.path("replaced").asBoolean());
            case "backs" -> new Reply.Vote(RestoreState.read(json), json.path("backs").asText());
            case "standing" ->
                    new Reply.JoinReply(
                            Reply.JoinState.valueOf(json.path("standing").asText()),
                            json.path("detail").asText());
            case "leads" ->
                    new Reply.AddressCheck(
                            json.path("problem").asText(),
                            Optional.ofNullable(json.get("leader")).map(MessageCodec::address),
                            Optional.ofNullable(json.get("runningAt")).map(MessageCodec::address),
                            json.path("leads").asBoolean());
            default ->
                    throw new IllegalArgumentException(
                            "the reply has the unknown type '"
                                    + type
                                    + "'; run the same release on all members");
        };
    }

    private static Reply.Failed failure(JsonNode error) {
        return new Reply.Failed(
                ErrorCode.valueOf(error.path("code").asText()),
                FailureDetail.named(error.path("detail").asText()),
                error.path("message").asText(),
                error.path("unapplied").asBoolean());
    }

    private static ObjectNode verb(String name) {
        return Json.object().put("do", name);
    }

    /// A learner has a verb of its own, because a leader that ignored a field would add a voter.
    private static ObjectNode addition(Message.Add add) {
        ObjectNode json =
                verb(add.votes() ? "add" : "learn")
                        .put("id", add.id())
                        .put("address", add.address());
        return add.replaces().isEmpty()
                ? json
                : json.put("replaces", add.replaces()).put("atOnce", add.atOnce());
    }

    private static Endpoint address(JsonNode text) {
        return Endpoint.parse("a member's address", text.asText());
    }

    private static ObjectNode put(ObjectNode json, Cluster.StateHashes states) {
        states.hashes().forEach(json.put("index", states.index()).putObject("hashes")::put);
        return json;
    }

    private static Cluster.StateHashes states(JsonNode json) {
        Map<String, String> hashes = new TreeMap<>();
        json.path("hashes").forEachEntry((id, hash) -> hashes.put(id, hash.asText()));
        return new Cluster.StateHashes(json.path("index").asLong(), hashes);
    }

    private static ObjectNode json(Member member) {
        return Json.object()
                .put("id", member.id())
                .put("address", member.address())
                .put("role", member.role().name())
                .put("lag", member.lagEntries());
    }

    private static Member member(JsonNode json) {
        return new Member(
                json.path("id").asText(),
                json.path("address").asText(),
                Role.valueOf(json.path("role").asText()),
                json.path("lag").asLong());
    }
}
