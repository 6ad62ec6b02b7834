package concord.raft.membership.succession;

import static java.util.Objects.requireNonNull;

import concord.raft.cluster.Configuration;
import concord.raft.cluster.Membership;
import concord.raft.cluster.Peer;
import concord.raft.health.HealthReport;
import concord.raft.health.Standing;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Decides whether a leader is replaced before an election timeout does it, and by whom. It is a
/// pure function, and has all such reasons (ADR 48).
///
/// | Reason | Who asks | The leader goes if | Its successor | Cost if wrong |
/// |---|---|---|---|---|
/// | [Gone] | a follower whose appends have ended | it does not say that it leads, and the appends of all other voters that answer have ended too | the one with the longest log, then the next name after the leader's | one election |
/// | [Stalled] | the leader, after 5 s without progress | the others work four times as fast | any of those | one transfer |
/// | [Unreachable] | the leader, when a commit is late or a voter does not call | it has working links to no majority | any voter that has such links, among those that keep up | one transfer |
///
/// Each reason needs a majority without the leader, so no single member can depose it. Each also
/// needs a successor that does better, so a fault of all members moves nothing.
///
/// Raft is safe whoever stands for election at any time. No verdict ends a lease or a lock.
final class Succession {

    private static final int FASTER_BY = 4;

    /// What the voters have answered. One that has not answered is absent from the map.
    sealed interface Evidence {}

    /// @param term the term of the leader
    record Gone(long term, Map<String, Standing> standings) implements Evidence {}

    /// @param waitMillis how long the leader's own work has waited
    record Stalled(long waitMillis, Map<String, HealthReport> reports) implements Evidence {}

    /// @param reached for each voter, those that have answered its large message on a new
    ///   connection, and itself if it keeps up with its own work
    record Unreachable(Map<String, Set<String>> reached) implements Evidence {

        boolean areLinked(String one, String other) {
            return one.equals(other) || (reaches(one, other) && reaches(other, one));
        }

        boolean keepsUp(String id) {
            return reaches(id, id);
        }

        private boolean reaches(String from, String to) {
            return reached.getOrDefault(from, Set.of()).contains(to);
        }
    }

    private final Configuration members;
    private final String leader;

    Succession(Configuration members, String leader) {
        this.members = members;
        this.leader = leader;
    }

    /// The voters that may take over; empty if the leader stays.
    List<String> successors(Evidence evidence) {
        return switch (evidence) {
            case Gone gone -> ofGone(gone);
            case Stalled stalled -> ofStalled(stalled);
            case Unreachable links -> ofUnreachable(links);
        };
    }

    /// All voters with the same answers choose the same one, so the vote does not split. Equal logs
    /// take turns, or two faulty members could pass the leadership back and forth.
    private List<String> ofGone(Gone gone) {
        Standing ofLeader = gone.standings.get(leader);
        List<String> answered = others(gone.standings::containsKey);
        boolean isGone =
                (ofLeader == null || ofLeader.isFollower())
                        && isMajority(answered::contains)
                        && answered.stream()
                                .map(gone.standings::get)
                                .allMatch(it -> it.term() == gone.term && it.orphanedAt() >= 0);
        Comparator<String> longestLog =
                Comparator.comparingLong(
                        id -> -requireNonNull(gone.standings.get(id)).orphanedAt());
        Comparator<String> inTurn =
                Comparator.comparing((String id) -> id.compareTo(leader) < 0)
                        .thenComparing(id -> id);
        return isGone
                ? answered.stream().sorted(longestLog.thenComparing(inTurn)).limit(1).toList()
                : List.of();
    }

    private List<String> ofStalled(Stalled stalled) {
        List<String> faster =
                others(id -> {
                    HealthReport report = stalled.reports.get(id);
                    return report != null
                            && !report.isStalled()
                            && report.latencyMillis() * FASTER_BY < stalled.waitMillis;
                });
        return isMajority(faster::contains) ? faster : List.of();
    }

    private List<String> ofUnreachable(Unreachable links) {
        List<String> sound = others(links::keepsUp);
        Predicate<String> doesBetter =
                next -> isMajority(id -> sound.contains(id) && links.areLinked(next, id));
        return isMajority(id -> links.areLinked(leader, id))
                ? List.of()
                : sound.stream().filter(doesBetter).toList();
    }

    private List<String> others(Predicate<String> isChosen) {
        return members.voters().stream()
                .map(Peer::id)
                .filter(id -> !id.equals(leader) && isChosen.test(id))
                .toList();
    }

    private boolean isMajority(Predicate<String> isCounted) {
        return members.halves().stream().allMatch(half -> Membership.isMajority(isCounted, half));
    }
}
