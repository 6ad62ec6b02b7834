package concord.raft.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/// What a member's process reports about its ability to serve.
///
/// @param process a random id, which tells two processes with the same data apart
/// @param isOpening whether it has yet to open and apply the log for the first time
/// @param problem a full disk or an overdue step; empty without one
/// @param isStalled see [Watchdog#isStalled]
/// @param latencyMillis see [Watchdog#latencyMillis]
/// @param committed its commit index
/// @param standing its part in the leadership
public record HealthReport(
        String process,
        boolean isOpening,
        String problem,
        boolean isStalled,
        long latencyMillis,
        long committed,
        Standing standing) {

    /// Assumed for a member that has not reported yet.
    public static final HealthReport UNREPORTED =
            new HealthReport("", false, "", false, 0, -1, new Standing(0, false, -1, false));

    /// Whether it may be given a vote.
    public boolean canServe() {
        return !isOpening && problem.isEmpty();
    }

    /// Adds the wire form to an object.
    public void writeTo(ObjectNode object) {
        object.put("process", process)
                .put("opening", isOpening)
                .put("problem", problem)
                .put("stalled", isStalled)
                .put("latencyMillis", latencyMillis)
                .put("committed", committed);
        standing.writeTo(object);
    }

    /// Parses the wire form, which may be missing.
    public static HealthReport read(JsonNode object) {
        return new HealthReport(
                object.path("process").asText(),
                object.path("opening").asBoolean(),
                object.path("problem").asText(),
                object.path("stalled").asBoolean(),
                object.path("latencyMillis").asLong(),
                object.path("committed").asLong(-1),
                Standing.read(object));
    }
}
