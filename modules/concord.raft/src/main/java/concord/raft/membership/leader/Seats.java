package concord.raft.membership.leader;

import concord.core.ConcordException;
import concord.core.request.Seat;
import concord.core.request.Seating;
import concord.core.value.FailureDetail;
import concord.raft.cluster.Endpoint;
import concord.raft.cluster.Membership;
import concord.raft.cluster.Peer;
import java.util.Optional;
import java.util.Set;

/// The rules for changing seats (ADR 29), as pure functions.
///
/// A vacant seat is only metadata, and counts in no majority. The member that answers at its
/// address becomes a learner. In a voter's seat, it is promoted once it has caught up.
public final class Seats {

    private Seats() {}

    /// Parses the address of a seat.
    ///
    /// @throws ConcordException.InvalidRequest if no member can have it
    public static Endpoint address(Seat seat) {
        return new Peer("new", Endpoint.parse("the member's address", seat.address())).address();
    }

    static Membership change(
            Membership before, Seating.Change change, Seat seat, Set<String> caughtUp) {
        return switch (change) {
            case RESERVE -> reserve(before, seat);
            case CANCEL -> before.without(vacant(before, seat));
            case MOVE -> place(before, current(before, seat).at(seat.address()));
            case PROMOTE -> promote(before, current(before, seat), caughtUp);
        };
    }

    private static Seat current(Membership membership, Seat seat) {
        return membership.seats().stream()
                .filter(seat::isSameAs)
                .findAny()
                .orElseThrow(() ->
                        new ConcordException.ConditionFailed(
                                "that member has just been removed; check the members"));
    }

    private static Seat vacant(Membership membership, Seat seat) {
        if (!current(membership, seat).equals(seat)) {
            throw MembershipReplies.inProgress();
        }
        return seat;
    }

    private static Membership reserve(Membership before, Seat seat) {
        Planner.requireRoom(
                (int) before.seats().stream().filter(it -> !before.neverVotes(it.name())).count());
        return place(before, seat);
    }

    private static Membership place(Membership before, Seat seat) {
        String address = address(seat).toString();
        boolean isTaken =
                before.seats().stream()
                                .anyMatch(it -> !it.isSameAs(seat) && it.address().equals(address))
                        || before.without(seat.name()).all().stream()
                                .anyMatch(it -> it.address().toString().equals(address));
        if (isTaken) {
            throw FailureDetail.ADDRESS_TAKEN.mark(
                    new ConcordException.ConditionFailed(
                            "another member has the address "
                                    + address
                                    + "; remove it, or choose another"));
        }
        return before.with(
                new Seat(
                        seat.number(),
                        seat.name(),
                        address,
                        seat.votes() || before.awaitsVote(seat.name())));
    }

    private static Membership promote(Membership before, Seat seat, Set<String> caughtUp) {
        if (before.neverVotes(seat.name())) {
            throw new ConcordException.InvalidRequest(
                    seat.name()
                            + " was added as a member that never votes; remove it, and add it again with an empty data.dir");
        }
        Optional<Peer> learner = before.find(seat.name()).filter(before.learners()::contains);
        if (learner.isEmpty() || !caughtUp.contains(seat.name())) {
            throw FailureDetail.LEARNER_BEHIND.mark(
                    new ConcordException.ConditionFailed(
                            "no learner at "
                                    + seat.address()
                                    + " has caught up; check that it runs, and retry"));
        }
        Planner.requireRoom(before.voters().size());
        return before.without(seat.name()).withVoter(learner.get());
    }
}
