package concord.raft.form;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Peer;
import java.util.List;

/// A member's description of itself, sent to any caller.
///
/// @param node its name
/// @param name `cluster.name`
/// @param cluster the id of its cluster, or empty
/// @param agreed the id of the cluster that it has agreed to form, or empty
/// @param members the members of its cluster, as far as it knows
/// @param membersAt the log index of that configuration, or [#NOWHERE]
/// @param capabilities its capabilities
public record Introduction(
        String node,
        String name,
        String cluster,
        String agreed,
        List<Peer> members,
        long membersAt,
        Capabilities capabilities) {

    /// Before every log entry.
    public static final long NOWHERE = -1;

    /// Copies the list.
    public Introduction {
        members = List.copyOf(members);
    }

    /// An introduction without reported capabilities.
    public Introduction(
            String node,
            String name,
            String cluster,
            String agreed,
            List<Peer> members,
            long membersAt) {
        this(node, name, cluster, agreed, members, membersAt, Capabilities.UNREPORTED);
    }

    /// A copy with the given capabilities.
    public Introduction with(Capabilities told) {
        return new Introduction(node, name, cluster, agreed, members, membersAt, told);
    }

    /// Whether it belongs to a cluster.
    public boolean isMember() {
        return !cluster.isEmpty();
    }

    /// Whether the cluster that it belongs to has a member of this name.
    boolean knows(String id) {
        return members.stream().anyMatch(peer -> peer.id().equals(id));
    }

    /// The member at its advertised address, or else at the address where it replied.
    Peer self(Endpoint answered) {
        return members.stream()
                .filter(peer -> peer.id().equals(node))
                .findFirst()
                .orElseGet(() -> new Peer(node, answered));
    }

    /// The wire form.
    public byte[] encoded() {
        ObjectNode object =
                Json.object()
                        .put("node", node)
                        .put("name", name)
                        .put("cluster", cluster)
                        .put("agreed", agreed)
                        .put("membersAt", membersAt);
        capabilities.writeTo(object);
        Json.members(object, members);
        return Json.bytes(object);
    }

    /// Parses the wire form.
    public static Introduction read(byte[] bytes) {
        JsonNode object = Json.read(bytes);
        return new Introduction(
                object.path("node").asText(),
                object.path("name").asText(),
                object.path("cluster").asText(),
                object.path("agreed").asText(),
                Json.members(object),
                object.path("membersAt").asLong(NOWHERE),
                Capabilities.read(object));
    }
}
