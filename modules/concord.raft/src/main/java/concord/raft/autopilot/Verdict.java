package concord.raft.autopilot;

import com.fasterxml.jackson.databind.JsonNode;
import concord.raft.message.Json;

/// The reply to a member that asks to join or to leave.
///
/// @param standing what the leader knows of that member
/// @param detail the leader's address with [Standing#ASK_LEADER], the reason with
///   [Standing#REFUSED]
record Verdict(Standing standing, String detail) {

    enum Standing {
        /// It is a member, or about to become one.
        IN,
        /// It is not a member, as it has asked; or it is the last one.
        OUT,
        /// An operator has removed it.
        REMOVED,
        /// It cannot join now.
        REFUSED,
        /// The reply is not the leader's.
        ASK_LEADER
    }

    static Verdict of(Standing standing) {
        return new Verdict(standing, "");
    }

    byte[] encoded() {
        return Json.bytes(Json.object().put("standing", standing.name()).put("detail", detail));
    }

    /// A member without the autopilot does not know the request.
    static Verdict read(byte[] bytes) {
        JsonNode reply = Json.read(bytes);
        if (reply.has("standing")) {
            return new Verdict(
                    Standing.valueOf(reply.path("standing").asText()),
                    reply.path("detail").asText());
        }
        return reply.has("error")
                ? new Verdict(Standing.REFUSED, "the leader does not have cluster.autopilot")
                : of(Standing.ASK_LEADER);
    }
}
