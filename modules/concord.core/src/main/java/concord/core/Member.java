package concord.core;

/// The leader's view of a cluster member.
///
/// @param id its name
/// @param address its Raft address as the other members reach it
/// @param role leader, follower or learner
/// @param lagEntries the number of committed log entries that it is known to lack, or -1 if unknown
public record Member(String id, String address, Role role, long lagEntries) {}
