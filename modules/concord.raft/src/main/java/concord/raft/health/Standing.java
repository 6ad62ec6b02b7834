package concord.raft.health;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

/// What a member reports about the leadership.
///
/// @param term its current term
/// @param isFollower whether it is not the leader
/// @param orphanedAt the last index of its log, if the leader of this term has written that entry
///   and its appends have ended since; otherwise -1
/// @param isCommitOverdue see [Watchdog#isCommitOverdue]
public record Standing(long term, boolean isFollower, long orphanedAt, boolean isCommitOverdue) {

    void writeTo(ObjectNode object) {
        object.put("term", term)
                .put("follower", isFollower)
                .put("orphanedAt", orphanedAt)
                .put("commitOverdue", isCommitOverdue);
    }

    static Standing read(JsonNode object) {
        return new Standing(
                object.path("term").asLong(),
                object.path("follower").asBoolean(),
                object.path("orphanedAt").asLong(-1),
                object.path("commitOverdue").asBoolean());
    }
}
