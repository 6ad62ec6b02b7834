package concord.raft.membership.leader;

import static concord.core.WriteOutcome.NOT_APPLIED;

import concord.core.ConcordException;
import concord.core.value.FailureDetail;
import concord.raft.cluster.Membership;
import concord.raft.cluster.Peer;
import concord.raft.life.Timing;
import concord.raft.membership.members.MemberHealth;
import concord.raft.replication.ClusterContext;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/// Refuses a membership change that the running members could not commit.
///
/// A configuration is in force as soon as it is in the leader's log, and cannot be taken back. From
/// then on every entry needs a majority of both the old and the new voters (Raft paper, §6).
/// Heartbeats would show a member that died a moment ago as alive, so each one is asked.
final class MajorityCheck {

    /// How long to wait for members that are slow or behind.
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private final ClusterContext context;

    private final MemberHealth health;
    private final Map<String, CompletableFuture<Long>> answers = new HashMap<>();

    /// Prepares one check, on the leader.
    MajorityCheck(ClusterContext context, MemberHealth health) {
        this.context = context;

        this.health = health;
    }

    /// Requires both majorities, and returns the followers that were not found running.
    ///
    /// @throws ConcordException.Unavailable if either majority is missing, with the reasons
    Set<String> require(Collection<Peer> before, Collection<Peer> after) {
        return Timing.retry(LIMIT, Timing.POLL, () -> check(before, after));
    }

    private Set<String> check(Collection<Peer> before, Collection<Peer> after) {
        Map<String, String> absent = absent();
        if (Stream.of(before, after)
                .allMatch(voters -> Membership.isMajority(id -> !absent.containsKey(id), voters))) {
            return absent.keySet();
        }

        throw FailureDetail.NO_MAJORITY
                .mark(
                        new ConcordException.Unavailable(
                                "unhealthy cluster: "
                                        + String.join(
                                                ", ", absent.values().stream().sorted().toList())
                                        + ", so this change would leave no majority."
                                        + " Start, replace or remove the members that are down first"))
                .withOutcome(NOT_APPLIED);
    }

    /// The followers that would not acknowledge an entry now, each with the reason.
    private Map<String, String> absent() {
        Map<String, String> absent = new HashMap<>();
        for (Peer peer : context.others()) {
            problem(peer).ifPresent(why -> absent.put(peer.id(), peer.id() + " " + why));
        }
        return absent;
    }

    private Optional<String> problem(Peer peer) {
        CompletableFuture<Long> answer =
                answers.compute(
                        peer.id(),
                        (ignored, last) ->
                                last == null || last.isCompletedExceptionally()
                                        ? health.term(peer, LIMIT)
                                        : last);
        return answer.state() == Future.State.SUCCESS
                ? health.problem(peer.id())
                : Optional.of(MemberHealth.SILENT);
    }
}
