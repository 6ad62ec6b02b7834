package concord.raft.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// What a restored member knows of the cluster that it forms. It is stored, and told to the other
/// members.
///
/// @param node its name
/// @param seed the hash of the file, the members and the token; empty if it was not restored
/// @param cluster the id of the cluster that it has entered, or empty
/// @param founders the members that were present when that id was chosen
/// @param tickets by member, this one included, the id of its directory
public record RestoreState(
        String node,
        String seed,
        String cluster,
        Set<String> founders,
        Map<String, String> tickets) {

    public static RestoreState of(String node, String seed, String directory) {
        return new RestoreState(node, seed, "", Set.of(), Map.of(node, directory));
    }

    public boolean isWaiting() {
        return cluster.isEmpty();
    }

    public String ticket() {
        return tickets.getOrDefault(node, "");
    }

    /// Whether this member knows that very directory.
    public boolean knows(RestoreState other) {
        return other.ticket().equals(tickets.get(other.node));
    }

    /// Whether this member knows another directory under that name.
    public boolean excludes(RestoreState other) {
        return tickets.containsKey(other.node) && !knows(other);
    }

    /// A copy that knows another member, unless its name is taken.
    public RestoreState with(RestoreState other) {
        Map<String, String> more = new TreeMap<>(tickets);
        more.putIfAbsent(other.node, other.ticket());
        return new RestoreState(node, seed, cluster, founders, more);
    }

    /// A copy in a new cluster, whose founders are the members that it knows.
    public RestoreState founding() {
        return new RestoreState(
                node, seed, ClusterId.random().toString(), tickets.keySet(), tickets);
    }

    /// A copy in the cluster of a member that knows this one.
    public RestoreState following(RestoreState other) {
        return new RestoreState(node, seed, other.cluster, other.founders, other.tickets);
    }

    public ObjectNode json() {
        ObjectNode json = Json.object().put("node", node).put("seed", seed).put("entered", cluster);
        founders.forEach(json.putArray("founders")::add);
        tickets.forEach(json.putObject("tickets")::put);
        return json;
    }

    public static RestoreState read(JsonNode json) {
        Set<String> founders = new TreeSet<>();
        json.path("founders").forEach(it -> founders.add(it.asText()));
        Map<String, String> tickets = new TreeMap<>();
        json.path("tickets")
                .properties()
                .forEach(it -> tickets.put(it.getKey(), it.getValue().asText()));
        return new RestoreState(
                json.path("node").asText(),
                json.path("seed").asText(),
                json.path("entered").asText(),
                founders,
                tickets);
    }
}
