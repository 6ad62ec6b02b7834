package concord.core;

import java.util.Locale;

/// The Raft role of a member.
public enum Role {
    /// Orders the writes.
    LEADER,
    /// Replicates and votes.
    FOLLOWER,
    /// Requests votes in an election.
    CANDIDATE,
    /// Replicates and does not vote.
    LEARNER,
    /// Has stopped serving.
    STOPPED;

    /// Returns the lower-case name used in HTTP responses and metrics.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
