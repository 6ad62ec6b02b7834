package concord.raft.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/// The capabilities that a member reports to the others.
///
/// @param commandFormat the newest command encoding that it reads, which also determines the
///   formats of log entries and snapshots
/// @param valueMaxBytes the largest value that it accepts, or [#UNBOUNDED]
/// @param storeMaxBytes the size limit of its store, or [#UNBOUNDED]
/// @param mayVote false if it has `cluster.learner`
public record Capabilities(
        int commandFormat, long valueMaxBytes, long storeMaxBytes, boolean mayVote) {

    /// No limit was reported.
    public static final long UNBOUNDED = Long.MAX_VALUE;

    /// The oldest peer that a member talks to, as the command format that it reads. A member that
    /// has not reported is taken to read this format, and one that reports less is refused.
    public static final int OLDEST_PEER_FORMAT = 9;

    /// Assumed for a member that has not reported yet.
    public static final Capabilities UNREPORTED =
            new Capabilities(OLDEST_PEER_FORMAT, UNBOUNDED, UNBOUNDED);

    /// Those of a member that may vote.
    public Capabilities(int commandFormat, long valueMaxBytes, long storeMaxBytes) {
        this(commandFormat, valueMaxBytes, storeMaxBytes, true);
    }

    /// The capabilities that both have in common.
    public Capabilities and(Capabilities other) {
        return new Capabilities(
                Math.min(commandFormat, other.commandFormat),
                Math.min(valueMaxBytes, other.valueMaxBytes),
                Math.min(storeMaxBytes, other.storeMaxBytes));
    }

    /// A copy with another command format.
    public Capabilities reading(int format) {
        return format == commandFormat
                ? this
                : new Capabilities(format, valueMaxBytes, storeMaxBytes, mayVote);
    }

    public void writeTo(ObjectNode object) {
        object.put("commandFormat", commandFormat);
        if (valueMaxBytes != UNBOUNDED) {
            object.put("valueMaxBytes", valueMaxBytes);
        }
        if (storeMaxBytes != UNBOUNDED) {
            object.put("storeMaxBytes", storeMaxBytes);
        }
        if (!mayVote) {
            object.put("mayVote", false);
        }
    }

    public static Capabilities read(JsonNode object) {
        return new Capabilities(
                object.path("commandFormat").asInt(OLDEST_PEER_FORMAT),
                object.path("valueMaxBytes").asLong(UNBOUNDED),
                object.path("storeMaxBytes").asLong(UNBOUNDED),
                object.path("mayVote").asBoolean(true));
    }
}
