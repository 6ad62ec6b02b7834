package concord.core;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Inspects and changes the membership of a cluster.
///
/// Every method can be called on any member; the leader carries out changes, one at a time. A
/// change waits up to five seconds for its turn, and then fails with `CONDITION_FAILED` and has no
/// effect. A change may outlast the usual operation timeout, because a new member has to catch up
/// first, and a majority has to write the change to disk. The call blocks for up to 30 minutes, or
/// 10 in a remote client. If it then fails, the change may still take effect: check [#members].
public interface Cluster {

    /// The maximum number of members that vote.
    int MAX_MEMBERS = 7;

    /// The number of members, learners included, to plan for with `cluster.autopilot`. The cluster
    /// admits up to 63, which leaves room for a rollout.
    ///
    /// @since 0.2.0
    int MAX_INSTANCES = 50;

    /// The identity that all members of a cluster share.
    ///
    /// @param name the value of `cluster.name`
    /// @param id a unique id, generated when the cluster was formed
    record Identity(String name, String id) {}

    /// The state hashes of the members at one log index.
    ///
    /// @param index the log index at which the states were compared
    /// @param hashes the SHA-256 of the state of each member that responded, in hexadecimal
    record StateHashes(long index, Map<String, String> hashes) {

        /// Keeps a copy.
        public StateHashes {
            hashes = Map.copyOf(hashes);
        }

        /// Returns whether all members that responded have the same state.
        public boolean agree() {
            return hashes.values().stream().distinct().count() <= 1;
        }

        /// Returns the members whose state differs from the majority's, or an empty set if no
        /// majority agrees.
        public Set<String> odd() {
            for (String hash : hashes.values()) {
                Set<String> others = new TreeSet<>();
                hashes.forEach((id, each) -> {
                    if (!each.equals(hash)) {
                        others.add(id);
                    }
                });
                if (2 * others.size() < hashes.size()) {
                    return others;
                }
            }
            return new TreeSet<>();
        }
    }

    /// Returns the identity of the cluster.
    Identity identity();

    /// Returns the leader's view of the members, sorted by name.
    ///
    /// @throws ConcordException.Unavailable if there is no leader
    List<Member> members();

    /// Adds a member that is already running and waiting to join. It catches up as a learner and is
    /// then promoted to a voter.
    ///
    /// @param id its `node.id`
    /// @param address its Raft address as the other members reach it, `host:port`
    /// @throws ConcordException.InvalidRequest if the cluster is at its maximum size, the address
    ///   is invalid, or the member has `cluster.learner`
    /// @throws ConcordException.ConditionFailed if the name is taken, or another change is still in
    ///   progress after five seconds
    /// @throws ConcordException.Unavailable if the new member is unreachable, belongs to another
    ///   cluster, or does not catch up
    void add(String id, String address);

    /// Adds a member that never votes or leads, and otherwise works as [#add] does. It holds all
    /// data and serves every call, and the others do not depend on it. With `cluster.autopilot`,
    /// start an instance with `cluster.learner` instead.
    ///
    /// @throws ConcordException.InvalidRequest if the cluster has [#MAX_INSTANCES] members or the
    ///   autopilot, or the address is invalid
    /// @throws ConcordException.ConditionFailed as [#add] does
    /// @throws ConcordException.Unavailable as [#add] does
    /// @since 0.8.0
    void addLearner(String id, String address);

    /// Removes a member, which then stops. A leader transfers leadership before it is removed.
    ///
    /// @throws ConcordException.NotFound if there is no such member
    /// @throws ConcordException.InvalidRequest if it is the last member
    /// @throws ConcordException.Unavailable if the members that answer would be no majority
    void remove(String id);

    /// Replaces a member, running or lost, in one change once `newId` has caught up. With fewer
    /// than three members, it adds and then removes. So it does for a member from [#addLearner],
    /// whose successor never votes either.
    ///
    /// @throws ConcordException.NotFound if there is no member `id`
    /// @throws ConcordException.InvalidRequest if the address is invalid
    /// @throws ConcordException.ConditionFailed if the new name is taken, or another change is
    ///   still in progress after five seconds
    /// @throws ConcordException.Unavailable if the new member is unreachable, belongs to another
    ///   cluster, or does not catch up
    void replace(String id, String newId, String address);

    /// Transfers leadership to a member.
    ///
    /// @throws ConcordException.NotFound if there is no such member
    void transfer(String id);

    /// Compares the state hashes of all members at one log index. Members that differ from the
    /// majority are stopped, because they derived a different state from the same log.
    StateHashes compareStates();
}
