package concord.raft.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.raft.form.ClusterId;
import concord.raft.form.Json;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/// What a restored member knows of its [Reunion]. It is stored, and told to the other members.
///
/// @param node its name
/// @param seed the hash of the file, the members and the token; empty if it was not restored
/// @param cluster the id of the cluster that it has entered, or empty
/// @param founders the members that were present when that id was chosen
/// @param tickets by member, this one included, the random text that tells its directory from those
///   of other restores
record Enlistment(
        String node,
        String seed,
        String cluster,
        Set<String> founders,
        Map<String, String> tickets) {

    static Enlistment of(String node, String seed) {
        return new Enlistment(node, seed, "", Set.of(), Map.of(node, UUID.randomUUID().toString()));
    }

    boolean isWaiting() {
        return cluster.isEmpty();
    }

    String ticket() {
        return tickets.getOrDefault(node, "");
    }

    /// Whether this member knows that very directory.
    boolean knows(Enlistment other) {
        return other.ticket().equals(tickets.get(other.node));
    }

    /// Whether this member knows another directory under that name.
    boolean excludes(Enlistment other) {
        return tickets.containsKey(other.node) && !knows(other);
    }

    /// A copy that knows another member, unless its name is taken.
    Enlistment with(Enlistment other) {
        Map<String, String> more = new TreeMap<>(tickets);
        more.putIfAbsent(other.node, other.ticket());
        return new Enlistment(node, seed, cluster, founders, more);
    }

    /// A copy in a new cluster, whose founders are the members that it knows.
    Enlistment founding() {
        return new Enlistment(node, seed, ClusterId.random().toString(), tickets.keySet(), tickets);
    }

    /// A copy in the cluster of a member that knows this one.
    Enlistment following(Enlistment other) {
        return new Enlistment(node, seed, other.cluster, other.founders, other.tickets);
    }

    ObjectNode json() {
        ObjectNode json = Json.object().put("node", node).put("seed", seed).put("entered", cluster);
        founders.forEach(json.putArray("founders")::add);
        tickets.forEach(json.putObject("tickets")::put);
        return json;
    }

    static Enlistment read(JsonNode json) {
        Set<String> founders = new TreeSet<>();
        json.path("founders").forEach(it -> founders.add(it.asText()));
        Map<String, String> tickets = new TreeMap<>();
        json.path("tickets")
                .properties()
                .forEach(it -> tickets.put(it.getKey(), it.getValue().asText()));
        return new Enlistment(
                json.path("node").asText(),
                json.path("seed").asText(),
                json.path("entered").asText(),
                founders,
                tickets);
    }
}
