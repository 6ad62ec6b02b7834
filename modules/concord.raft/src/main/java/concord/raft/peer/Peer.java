package concord.raft.peer;

import concord.core.ConcordException;
import concord.core.Settings;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;

/// A member's identity in the cluster.
///
/// @param id its `node.id`
/// @param address its advertised address
public record Peer(String id, Endpoint address) {

    /// @throws ConcordException.InvalidRequest if the id is not a valid `node.id`, or the address
    ///   is a wildcard
    public Peer {
        if (!isId(id)) {
            throw new ConcordException.InvalidRequest(
                    "the node id '" + id + "' must be " + Settings.NODE_ID.allowed());
        }
        if (address.isWildcard()) {
            throw new ConcordException.InvalidRequest(
                    "member "
                            + id
                            + " is at "
                            + address
                            + ", to which no member can connect; use a specific address of its"
                            + " machine");
        }
    }

    /// Converts a peer of Ratis' configuration; empty if it has no address.
    public static Optional<Peer> of(RaftPeer peer) {
        String address = peer.getAddress();
        return address == null || address.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Peer(
                                peer.getId().toString(),
                                Endpoint.parse("the address of a member", address)));
    }

    /// This member as a peer of Ratis' configuration.
    public RaftPeer toRaftPeer() {
        return RaftPeer.newBuilder().setId(id).setAddress(address.toString()).build();
    }

    private static boolean isId(String id) {
        try {
            return Settings.NODE_ID.parse(id).equals(id);
        } catch (ConcordException.InvalidRequest e) {
            return false;
        }
    }

    /// `id@host:port`, as in `cluster.members`.
    @Override
    public String toString() {
        return id + "@" + address;
    }
}
