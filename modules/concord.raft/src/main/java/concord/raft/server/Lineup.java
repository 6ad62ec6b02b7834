package concord.raft.server;

import concord.core.request.Seat;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftConfiguration;

/// The members of a configuration that is not joint.
///
/// @param voters the members that vote
/// @param learners the members that only receive the log
/// @param note what the leader has recorded with them
public record Lineup(List<RaftPeer> voters, List<RaftPeer> learners, Note note) {

    /// The new half of a configuration.
    public static Lineup of(RaftConfiguration configuration) {
        List<RaftPeer> voters = List.copyOf(configuration.getCurrentPeers());
        return new Lineup(
                voters,
                List.copyOf(configuration.getCurrentPeers(RaftPeerRole.LISTENER)),
                Note.in(voters));
    }

    /// The voters and learners of both halves of a configuration.
    public static List<RaftPeer> everyone(RaftConfiguration configuration) {
        return Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                .flatMap(role -> configuration.getAllPeers(role).stream())
                .distinct()
                .toList();
    }

    /// The names of some members, sorted.
    public static List<String> names(Collection<RaftPeer> peers) {
        return peers.stream().map(Lineup::name).sorted().toList();
    }

    /// A member's name.
    public static String name(RaftPeer peer) {
        return peer.getId().toString();
    }

    /// The voters, and then the learners.
    public List<RaftPeer> all() {
        return Stream.concat(voters.stream(), learners.stream()).toList();
    }

    /// The member of this name.
    public Optional<RaftPeer> find(String id) {
        return all().stream().filter(peer -> name(peer).equals(id)).findAny();
    }

    /// A copy with one more voter.
    public Lineup withVoter(RaftPeer added) {
        return new Lineup(
                Stream.concat(voters.stream(), Stream.of(added)).toList(), learners, note);
    }

    /// A copy with one more learner.
    public Lineup withLearner(RaftPeer added) {
        return new Lineup(
                voters, Stream.concat(learners.stream(), Stream.of(added)).toList(), note);
    }

    /// The seats of all members, and then the vacant ones.
    public List<Seat> seats() {
        return Stream.concat(
                        all().stream().map(this::seatOf),
                        note.seats().stream().filter(Seat::isVacant))
                .toList();
    }

    private Seat seatOf(RaftPeer member) {
        Optional<Seat> noted = noted(name(member));
        return new Seat(
                noted.map(Seat::number).orElse(0L),
                name(member),
                noted.map(Seat::address).filter(it -> !it.isEmpty()).orElse(member.getAddress()),
                voters.contains(member));
    }

    private Optional<Seat> noted(String id) {
        return note.seats().stream().filter(it -> it.name().equals(id)).findAny();
    }

    /// Whether a member has taken a voter's seat, but is still a learner.
    public boolean awaitsVote(String id) {
        return names(learners).contains(id) && noted(id).filter(Seat::votes).isPresent();
    }

    /// A copy whose note has this version of a seat.
    public Lineup with(Seat seat) {
        return with(
                note.seating(Stream.concat(without(seat).note.seats().stream(), Stream.of(seat))));
    }

    /// A copy whose note lacks a seat.
    public Lineup without(Seat seat) {
        return with(note.seating(note.seats().stream().filter(it -> !it.isSameAs(seat))));
    }

    /// Drops a seat that is left, a reservation of an address that is taken, and a move that is
    /// made.
    private Optional<Seat> updated(Seat seat, Lineup from) {
        if (seat.isVacant()) {
            return Optional.of(seat)
                    .filter(it ->
                            all().stream()
                                    .map(RaftPeer::getAddress)
                                    .noneMatch(it.address()::equals));
        }
        String old = from.find(seat.name()).map(RaftPeer::getAddress).orElse("");
        return find(seat.name()).map(it -> it.getAddress().equals(old) ? seat : seat.at(""));
    }

    /// A copy without a member.
    public Lineup without(String id) {
        return new Lineup(without(id, voters), without(id, learners), note);
    }

    private static List<RaftPeer> without(String id, List<RaftPeer> peers) {
        return peers.stream().filter(peer -> !name(peer).equals(id)).toList();
    }

    /// A copy with another note.
    public Lineup with(Note next) {
        return new Lineup(voters, learners, next);
    }

    /// A copy with each member changed.
    public Lineup map(UnaryOperator<RaftPeer> change) {
        return new Lineup(
                voters.stream().map(change).toList(), learners.stream().map(change).toList(), note);
    }

    /// The request to replace `from` by this lineup. All get the same priority, so that none is
    /// preferred.
    ///
    /// Ratis treats a configuration that differs only in addresses as unchanged: it reports success
    /// and does nothing. It does log a change of priorities, so they change if the names do not.
    SetConfigurationRequest.Arguments replacing(Lineup from) {
        int highest = from.priority();
        boolean isSame =
                names(voters).equals(names(from.voters))
                        && names(learners).equals(names(from.learners));
        int priority = isSame ? 1 - highest : highest;
        Note next = note.seating(note.seats().stream().flatMap(it -> updated(it, from).stream()));
        return SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(from.voters)
                .setListenersInCurrentConf(from.learners)
                .setServersInNewConf(next.attachTo(as(RaftPeerRole.FOLLOWER, priority, voters)))
                .setListenersInNewConf(as(RaftPeerRole.LISTENER, priority, learners))
                .build();
    }

    private int priority() {
        return voters.stream().mapToInt(RaftPeer::getPriority).max().orElse(0);
    }

    /// Ratis' compare-and-set sees only the names, and would miss a new note or address.
    boolean isOutdatedBy(RaftConfiguration newest) {
        Lineup now = of(newest);
        return now.priority() != priority() || !now.note.equals(note);
    }

    private static List<RaftPeer> as(RaftPeerRole role, int priority, List<RaftPeer> peers) {
        return peers.stream()
                .map(peer ->
                        RaftPeer.newBuilder()
                                .setId(peer.getId())
                                .setAddress(peer.getAddress())
                                .setStartupRole(role)
                                .setPriority(priority)
                                .build())
                .toList();
    }
}
