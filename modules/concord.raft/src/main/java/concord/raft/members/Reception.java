package concord.raft.members;

import concord.core.ConcordException;
import concord.core.request.Seat;
import concord.core.request.Seating;
import concord.raft.bootstrap.CommonCapabilities;
import concord.raft.peer.Endpoint;
import concord.raft.peer.Peer;
import concord.raft.server.Membership;
import concord.raft.server.RaftMember;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.jspecify.annotations.Nullable;

/// Changes the seats, on the leader, and fills the vacant ones (ADR 29).
///
/// A vacant seat is only a note, and counts in no majority. The member that answers at its address
/// becomes a learner. In a voter's seat, it is promoted once it has caught up.
public final class Reception {

    private static final System.Logger LOG = System.getLogger("concord.raft");

    /// A member that reads only older commands knows neither learners nor notes.
    private static final int FIRST_FORMAT = 6;

    private final RaftMember raft;
    private final MemberChanges membership;
    private final LeadershipTransfer followers;
    private final CommonCapabilities common;
    private final boolean autopilot;

    /// Keeps an operator's change from failing because of one that this class has begun.
    private final ReentrantLock changing = new ReentrantLock();

    /// The last problem that was logged for each seat. Guarded by `isBusy`.
    private final Map<Long, String> problems = new HashMap<>();

    private volatile boolean isBusy;

    /// The last configuration that left nothing to do. Confined to the thread that ticks.
    private @Nullable RaftConfiguration complete;

    public Reception(
            RaftMember raft,
            MemberChanges membership,
            LeadershipTransfer followers,
            CommonCapabilities common,
            boolean autopilot) {
        this.raft = raft;
        this.membership = membership;
        this.followers = followers;
        this.common = common;
        this.autopilot = autopilot;
    }

    void change(Seating.Change change, Seat seat) {
        if (autopilot && change != Seating.Change.CANCEL) {
            throw new ConcordException.InvalidRequest(
                    "cluster.autopilot adds, promotes and moves the members; start an instance, or raise cluster.voters");
        }
        common.requireRead(FIRST_FORMAT);
        changing.lock();
        try {
            Membership before = Membership.of(membership.settled());
            Membership after =
                    switch (change) {
                        case RESERVE -> reserve(before, seat);
                        case CANCEL -> before.without(vacant(before, seat));
                        case MOVE -> place(before, current(before, seat).at(seat.address()));
                        case PROMOTE -> promote(before, current(before, seat));
                    };
            membership.change(before, after);
            // Ratis takes a new note for no change if it races with a new address.
            if (!after.metadata().equals(before.metadata())
                    && Membership.of(raft.configuration().orElseThrow())
                            .metadata()
                            .equals(before.metadata())) {
                throw MembershipReplies.inProgress();
            }
        } finally {
            changing.unlock();
        }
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
        MemberChanges.requireRoom(before.seats().size());
        return place(before, seat);
    }

    private static Membership place(Membership before, Seat seat) {
        String address = newcomer(seat).address().toString();
        boolean isTaken =
                before.seats().stream()
                                .anyMatch(it -> !it.isSameAs(seat) && it.address().equals(address))
                        || before.without(seat.name()).all().stream()
                                .anyMatch(it -> it.getAddress().equals(address));
        if (isTaken) {
            throw new ConcordException.ConditionFailed(
                    "another member has the address " + address + "; remove it, or choose another");
        }
        return before.with(
                new Seat(
                        seat.number(),
                        seat.name(),
                        address,
                        seat.votes() || before.awaitsVote(seat.name())));
    }

    /// A stand-in for the member that a seat expects.
    ///
    /// @throws ConcordException.InvalidRequest if no member can have its address
    public static Peer newcomer(Seat seat) {
        return new Peer("new", Endpoint.parse("the member's address", seat.address()));
    }

    private Membership promote(Membership before, Seat seat) {
        Optional<RaftPeer> learner = before.find(seat.name()).filter(before.learners()::contains);
        if (learner.isEmpty() || !followers.isReady(seat.name())) {
            throw new ConcordException.ConditionFailed(
                    "no learner at "
                            + seat.address()
                            + " has caught up; check that it runs, and retry");
        }
        MemberChanges.requireRoom(before.voters().size());
        return before.without(seat.name()).withVoter(learner.get());
    }

    /// Looks after the seats that wait for a member or a vote. Called periodically by one thread.
    @SuppressWarnings("ReferenceEquality") // Ratis replaces a configuration, and never changes it
    public void tick() {
        if (isBusy || autopilot || raft.leads().isEmpty()) {
            return;
        }
        RaftConfiguration now = raft.configuration().orElseThrow();
        if (now == complete) {
            return;
        }
        Membership membership = Membership.of(now);
        List<Seat> waiting =
                membership.seats().stream()
                        .filter(it -> it.isVacant() || membership.awaitsVote(it.name()))
                        .toList();
        if (waiting.isEmpty()) {
            complete = now;
            problems.clear();
            return;
        }
        isBusy = true;
        Thread.startVirtualThread(() -> {
            try {
                waiting.forEach(this::attend);
            } finally {
                isBusy = false;
            }
        });
    }

    private void attend(Seat seat) {
        try {
            if (seat.isVacant()) {
                Endpoint address = newcomer(seat).address();
                admit(new Peer(membership.hello(address).node(), address), seat);
            } else if (followers.isReady(seat.name())) {
                change(Seating.Change.PROMOTE, seat);
                LOG.log(
                        System.Logger.Level.INFO,
                        "Member {0} has caught up, and votes.",
                        seat.name());
            }
        } catch (ConcordException e) {
            String problem = String.valueOf(e.getMessage()).replaceAll("\\d", ""); // times vary
            if (!problem.equals(problems.put(seat.number(), problem))) {
                LOG.log(
                        System.Logger.Level.INFO,
                        "Waiting for the new member at {0}: {1}",
                        seat.address(),
                        e.getMessage());
            }
        }
    }

    private void admit(Peer peer, Seat seat) {
        changing.lock();
        try {
            RaftConfiguration settled = membership.settled();
            Membership before = Membership.of(settled);
            MemberChanges.requireNew(peer.id(), before);
            Seat taken = new Seat(vacant(before, seat).number(), peer.id(), "", seat.votes());
            membership.invite(peer, settled.getLogEntryIndex());
            membership.change(before, before.withLearner(peer.toRaftPeer()).with(taken));
        } finally {
            changing.unlock();
        }
        LOG.log(System.Logger.Level.INFO, "Member {0} has joined as a learner.", peer);
    }
}
