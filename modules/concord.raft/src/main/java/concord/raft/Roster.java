package concord.raft;

import concord.core.Quorum;
import concord.core.request.Seat;
import concord.raft.peer.Addresses;
import concord.raft.peer.Peer;
import concord.raft.read.ReadBarrier;
import concord.raft.server.Lineup;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/// The members of a configuration, at their current addresses.
///
/// @param configuration null before this member has one
/// @param moves the version of the addresses
/// @param names all voters and learners, this one included
/// @param others the other members whose address is known
/// @param byName the same
/// @param voters the voters of each half of the configuration
/// @param seats the seats of its new half
record Roster(
        @Nullable RaftConfiguration configuration,
        long moves,
        List<String> names,
        List<Peer> others,
        Map<String, Peer> byName,
        List<ReadBarrier.Electorate> voters,
        List<Seat> seats) {

    static Roster of(String self, @Nullable RaftConfiguration configuration, Addresses addresses) {
        long moves = addresses.version();
        if (configuration == null) {
            return new Roster(null, moves, List.of(), List.of(), Map.of(), List.of(), List.of());
        }
        List<String> names = Lineup.names(Lineup.everyone(configuration));
        List<Peer> others = others(self, names, addresses);
        return new Roster(
                configuration,
                moves,
                names,
                others,
                others.stream().collect(Collectors.toMap(Peer::id, it -> it, (it, same) -> it)),
                Stream.of(configuration.getCurrentPeers(), configuration.getPreviousPeers())
                        .filter(half -> !half.isEmpty())
                        .map(Lineup::names)
                        .map(half ->
                                new ReadBarrier.Electorate(
                                        half.size(),
                                        others(self, half, addresses),
                                        half.contains(self)))
                        .toList(),
                Lineup.of(configuration).seats());
    }

    private static List<Peer> others(String self, List<String> names, Addresses addresses) {
        return names.stream()
                .filter(id -> !id.equals(self))
                .flatMap(id -> addresses.of(id).map(address -> new Peer(id, address)).stream())
                .toList();
    }

    /// Whether it is still up to date.
    @SuppressWarnings("ReferenceEquality") // Ratis replaces a configuration, and never changes it
    boolean isOf(@Nullable RaftConfiguration now, Addresses addresses) {
        return now == configuration && addresses.version() == moves;
    }

    /// Whether the member that has this roster votes in either half.
    boolean votes() {
        return voters.stream().anyMatch(ReadBarrier.Electorate::hasSelf);
    }

    /// The view of the member that has this roster. During a change it has the new voters, unless
    /// the old ones have lost their majority.
    Quorum quorum(Predicate<String> isMissing, boolean autopilot, List<Quorum.Decision> decisions) {
        List<String> old =
                configuration == null ? List.of() : Lineup.names(configuration.getPreviousPeers());
        boolean isOldLost =
                !old.isEmpty() && 2 * old.stream().filter(isMissing).count() >= old.size();
        return new Quorum(
                isOldLost ? old : current(RaftPeerRole.FOLLOWER),
                current(RaftPeerRole.LISTENER),
                names.stream().filter(isMissing).toList(),
                autopilot,
                decisions);
    }

    private List<String> current(RaftPeerRole role) {
        return configuration == null
                ? List.of()
                : Lineup.names(configuration.getCurrentPeers(role));
    }

    List<ReadBarrier.Electorate> electorates() {
        if (voters.isEmpty()) {
            throw new IllegalStateException("this member is starting");
        }
        return voters;
    }
}
