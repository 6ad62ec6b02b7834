package concord.raft.membership.leader;

import static concord.core.WriteOutcome.NOT_APPLIED;

import concord.core.ConcordException;
import concord.raft.cluster.Configuration;
import concord.raft.cluster.Membership;
import concord.raft.cluster.Peer;
import concord.raft.life.Timing;
import concord.raft.life.Timing.Deadline;
import concord.raft.membership.members.MemberHealth;
import concord.raft.message.Message;
import concord.raft.message.Reply;
import concord.raft.replication.ClusterContext;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// An operator's `add` or `replace` on the leader, on the caller's thread. The new member takes a
/// voter's seat as a learner, and the caller waits until the controller has promoted it. For a
/// member that never votes, it waits until that has caught up.
record Addition(
        ClusterContext context,
        MemberHealth health,
        Newcomers newcomers,
        Planner planner,
        MembershipController controller) {

    /// How long a learner may be missing, or be caught up without getting its vote.
    private static final Duration STUCK_LIMIT = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofMillis(20);

    /// @param leads whether this member still leads
    Reply run(Message.Add asked, BooleanSupplier leads) {
        Membership before = context.configuration().newest().orElseThrow().members();
        Message.Add add = planner.resolve(asked, before);
        Peer peer = newcomers.greet(Planner.newcomer(add, before), add.votes());
        Reply admitted = controller.submit(seen -> Planner.admit(seen, add, peer));
        if (admitted instanceof Reply.NotLeader) {
            return admitted;
        }
        var deadline = new Deadline(MembershipController.CHANGE_LIMIT);
        var stuck = new Deadline(STUCK_LIMIT);
        while (true) {
            Optional<Membership> now =
                    context.configuration().settled().map(Configuration::members);
            if (now.isPresent() && !isPending(add.id(), now.get())) {
                return outcome(add, now.get());
            } else if (!leads.getAsBoolean() || deadline.isOver()) {
                throw new ConcordException.Unavailable(
                        "the leader stepped down or stopped waiting before %s had caught up. The change may still take effect: list the members to find out"
                                .formatted(add.id()));
            } else if (!health.isMissing(add.id()) && !health.isReady(add.id())) {
                stuck = new Deadline(STUCK_LIMIT);
            } else if (stuck.isOver() && now.isPresent()) {
                throw giveUp(add.id());
            }
            Timing.sleep(PAUSE);
        }
    }

    private boolean isPending(String id, Membership now) {
        return now.awaitsVote(id) || (now.neverVotes(id) && !health.isReady(id));
    }

    private static Reply outcome(Message.Add add, Membership now) {
        if (now.find(add.id()).isEmpty()) {
            throw new ConcordException.ConditionFailed(
                    add.id() + " was removed before it had caught up");
        }
        return new Reply.Added(add.atOnce() && now.find(add.replaces()).isEmpty());
    }

    private ConcordException giveUp(String id) {
        String problem = health.report(id).problem();
        String why =
                health.isMissing(id)
                        ? "stopped answering before it had caught up"
                        : "has caught up, but could not be given a vote ("
                                + (problem.isEmpty() ? "see its log and the leader's" : problem)
                                + ")";
        boolean isOut =
                !(controller.submit(seen -> Planner.withdraw(seen, id)) instanceof Reply.NotLeader);
        return isOut
                ? new ConcordException.Unavailable("the new member " + why).withOutcome(NOT_APPLIED)
                : new ConcordException.Unavailable(
                        "the new member " + why + "; it is still a learner");
    }
}
