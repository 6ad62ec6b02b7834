package concord.raft.members;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import concord.core.Cluster;
import concord.core.spi.Event;
import concord.raft.message.Json;
import java.util.Map;
import java.util.TreeMap;

/// The leader's notice of a failed state check. All members report it, because the leader may be
/// the one that stops.
public final class Divergence {

    /// The value of `do` in the notice.
    public static final String REQUEST = "diverged";

    private Divergence() {}

    static byte[] notice(Cluster.StateHashes states) {
        ObjectNode notice = Json.object().put("do", REQUEST).put("index", states.index());
        states.hashes().forEach(notice.putObject("hashes")::put);
        return Json.bytes(notice);
    }

    /// The event for a notice from a leader.
    public static Event.Diverged read(String from, JsonNode notice) {
        Map<String, String> hashes = new TreeMap<>();
        notice.path("hashes")
                .properties()
                .forEach(it -> hashes.put(it.getKey(), it.getValue().asText()));
        long index = notice.path("index").asLong();
        return new Event.Diverged(
                from, index, hashes, new Cluster.StateHashes(index, hashes).odd());
    }
}
