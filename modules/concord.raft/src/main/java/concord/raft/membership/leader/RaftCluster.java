package concord.raft.membership.leader;

import static concord.core.WriteOutcome.NOT_APPLIED;

import concord.core.Cluster;
import concord.core.ConcordException;
import concord.core.Member;
import concord.core.Role;
import concord.core.WriteOutcome;
import concord.core.request.Seat;
import concord.core.request.Seating;
import concord.core.spi.PeerReport;
import concord.raft.cluster.Configuration;
import concord.raft.cluster.Peer;
import concord.raft.life.Timing;
import concord.raft.membership.members.MemberHealth;
import concord.raft.message.Message;
import concord.raft.message.Reply;
import concord.raft.replication.ClusterContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/// The membership API of a cluster member. Requests run locally on the leader and are forwarded to
/// it otherwise.
public record RaftCluster(
        ClusterContext context,
        MemberHealth health,
        MembershipController controller,
        StateComparison states)
        implements Cluster, PeerReport.Source {

    private static final Duration QUICK = Duration.ofSeconds(5);
    private static final Duration LONG = MembershipController.CHANGE_LIMIT;
    private static final Duration PAUSE = Duration.ofMillis(20);

    @Override
    public List<PeerReport> peerReports() {
        return health.peerReports();
    }

    @Override
    public Identity identity() {
        return new Identity(context.name(), context.id());
    }

    @Override
    public List<Member> members() {
        return ((Reply.Members) ask(new Message.ListMembers(), QUICK)).all();
    }

    @Override
    public void add(String id, String address) {
        ask(new Message.Add(id, address, "", false), LONG);
    }

    @Override
    public void addLearner(String id, String address) {
        ask(Message.Add.learner(id, address), LONG);
    }

    @Override
    public void remove(String id) {
        ask(new Message.Remove(id), LONG);
    }

    @Override
    public void replace(String id, String newId, String address) {
        if (members().stream().noneMatch(member -> member.id().equals(id))) {
            throw new ConcordException.NotFound("there is no member " + id);
        }
        // With fewer than three voters, or for a learner, the leader keeps the old member.
        if (!ask(new Message.Add(newId, address, id, true), LONG).equals(new Reply.Added(true))) {
            try {
                remove(id);
            } catch (ConcordException e) {
                String reason =
                        "%s was added, but the removal of %s has failed: %s"
                                .formatted(newId, id, e.reason());
                throw ConcordException.reported(e.code(), reason, 0)
                        .withOutcome(WriteOutcome.UNKNOWN);
            }
        }
    }

    @Override
    public void transfer(String id) {
        ask(new Message.Transfer(id), Duration.ofSeconds(20));
    }

    /// See [Seating#change].
    public void change(Seating.Change change, Seat seat) {
        ask(new Message.ChangeSeat(change, seat), LONG);
    }

    @Override
    public StateHashes compareStates() {
        return ((Reply.Compared) ask(new Message.CompareStates(), Duration.ofMinutes(2))).states();
    }

    /// Runs a request on the current leader, following leader changes.
    ///
    /// @param limit the timeout of one attempt
    private Reply ask(Message.ToLeader request, Duration limit) {
        for (long pauses = QUICK.dividedBy(PAUSE); pauses >= 0; pauses--) {
            Reply reply =
                    health.otherLeader()
                            .map(it -> forward(request, it, limit))
                            .orElseGet(() -> answer(request));
            if (reply instanceof Reply.Failed failed) {
                throw failed.exception();
            } else if (!(reply instanceof Reply.NotLeader)) {
                return reply;
            }
            Timing.sleep(PAUSE);
        }
        throw new ConcordException.Unavailable("there is no leader to list or change the members")
                .withOutcome(NOT_APPLIED);
    }

    private Reply forward(Message request, Peer leader, Duration limit) {
        try {
            return MembershipReplies.await(
                    request.send(context.peers(), leader.address(), limit),
                    limit.plusSeconds(1),
                    "the call");
        } catch (ConcordException.Unavailable e) {
            throw new ConcordException.Unavailable(
                    "the leader %s did not confirm whether the membership changed (%s): list the members to find out"
                            .formatted(leader, e.getMessage()),
                    e);
        }
    }

    /// Executes a request, if this member is the leader. Blocks.
    public Reply answer(Message.ToLeader request) {
        if (context.leads().isEmpty()) {
            return new Reply.NotLeader();
        }
        return switch (request) {
            case Message.ListMembers() -> list(context.configuration().newest().orElseThrow());
            case Message.CompareStates() -> new Reply.Compared(states.compare());
            case Message.Add add -> controller.add(add);
            case Message.Command command -> controller.execute(command);
        };
    }

    private Reply list(Configuration now) {
        return new Reply.Members(
                now.everyone().stream()
                        .map(it -> member(it, now))
                        .sorted(Comparator.comparing(Member::id))
                        .toList());
    }

    private Member member(Peer peer, Configuration now) {
        String id = peer.id();
        String address = peer.address().toString();
        Role role = now.isVoter(id) ? Role.FOLLOWER : Role.LEARNER;
        return id.equals(context.self().id())
                ? new Member(id, address, Role.LEADER, 0)
                : new Member(id, address, role, health.lag(id));
    }
}
