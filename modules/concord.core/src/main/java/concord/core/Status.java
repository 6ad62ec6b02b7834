package concord.core;

import java.util.Optional;

/// A snapshot of a member's status.
///
/// @param node the member's name
/// @param role its role
/// @param leader the leader's name, if known
/// @param term the Raft term
/// @param commitIndex the last log index known to be committed
/// @param appliedIndex the last log index applied on this member
/// @param ready whether it serves reads and writes
/// @param problem a human-readable reason if it is not ready
/// @param revision the store's revision
/// @param keys the number of keys
/// @param bytes the total size of keys and values
public record Status(
        String node,
        Role role,
        Optional<String> leader,
        long term,
        long commitIndex,
        long appliedIndex,
        boolean ready,
        Optional<String> problem,
        long revision,
        long keys,
        long bytes) {}
