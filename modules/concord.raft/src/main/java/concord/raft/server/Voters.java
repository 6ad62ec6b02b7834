package concord.raft.server;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/// Builds the voters of the next configuration, all with equal priority so that none is preferred.
///
/// Ratis treats a configuration that differs only in addresses as unchanged: it reports success and
/// does nothing. It does log a change of priorities. So when the member ids stay the same, all
/// members get a new priority.
final class Voters {

    private Voters() {}

    /// @param from the current voters
    /// @param to the new voters
    static List<RaftPeer> next(Collection<RaftPeer> from, Collection<RaftPeer> to) {
        int highest = from.stream().mapToInt(RaftPeer::getPriority).max().orElse(0);
        int priority = ids(from).equals(ids(to)) ? 1 - highest : highest;
        return to.stream()
                .map(peer -> RaftPeer.newBuilder(peer).setPriority(priority).build())
                .toList();
    }

    private static Set<RaftPeerId> ids(Collection<RaftPeer> peers) {
        return peers.stream().map(RaftPeer::getId).collect(Collectors.toSet());
    }
}
