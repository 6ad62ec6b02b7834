package concord.raft.peer;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// The current addresses of the other members: from the cluster configuration, or from a later
/// announcement.
///
/// Announcements cover members that move while there is no leader to change the configuration. An
/// announced address stays valid until the member's configured address changes.
public final class Addresses {

    private record Place(Endpoint configured, Endpoint now) {}

    private final Map<String, Place> places = new ConcurrentHashMap<>();

    /// Starts without addresses.
    public Addresses() {}

    /// Records a member's configured address. Repeated calls have no effect.
    ///
    /// @return whether the member's current address changed
    public synchronized boolean configured(Peer peer) {
        Endpoint address = peer.address();
        @Nullable Place before = places.get(peer.id());
        if (before != null && before.configured.equals(address)) {
            return false;
        }
        places.put(peer.id(), new Place(address, address));
        return before != null && !before.now.equals(address);
    }

    /// Records an address that a member announced and that was verified.
    ///
    /// @return whether the member's current address changed
    public synchronized boolean told(Peer peer) {
        @Nullable Place before = places.get(peer.id());
        Endpoint configured = before == null ? peer.address() : before.configured;
        places.put(peer.id(), new Place(configured, peer.address()));
        return before != null && !before.now.equals(peer.address());
    }

    /// A member's current address, if known.
    public Optional<Endpoint> of(String id) {
        return Optional.ofNullable(places.get(id)).map(Place::now);
    }
}
