package concord.raft.members;

import concord.raft.message.ClusterId;
import concord.raft.message.Handshake;
import concord.raft.peer.Leadership;
import concord.raft.peer.Peer;
import concord.raft.server.RaftMember;
import java.util.List;
import java.util.Optional;

/// This member's view of its cluster, for the tasks that monitor the other members.
public interface ClusterView extends Leadership {

    /// The local Ratis server.
    RaftMember raft();

    /// The cluster id; empty until this member has joined.
    Optional<ClusterId> id();

    /// Whether the newest configuration has this member, as a voter or a learner.
    boolean isMember();

    /// All other members, including joining and leaving ones.
    List<Peer> others();

    /// The other members that vote. Only they are asked while there is no leader, since requests
    /// between all of many learners would starve the election.
    List<Peer> otherVoters();

    /// The member from which entries arrive. It may be unreachable from here.
    Optional<Peer> heardLeader();

    /// Records another member's handshake.
    ///
    /// @return false if it came from an unexpected member or another cluster
    boolean heard(Peer from, Handshake told);
}
