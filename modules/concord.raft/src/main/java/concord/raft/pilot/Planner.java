package concord.raft.pilot;

import concord.core.Cluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Decides the next change of the members. A pure function of what the leader knows.
///
/// The leader's knowledge may be wrong. Every change is a joint configuration that majorities of
/// the old and the new voters commit, so a wrong guess can cost availability but no write.
final class Planner {

    /// How a member responds to the leader, from best to worst.
    enum Health {
        /// It answers and is up to date. A learner has also reported that it can serve.
        READY,
        /// It has only just joined, fallen behind or fallen silent.
        UNSURE,
        /// It has been behind or silent for some seconds.
        DOWN,
        /// It has been silent or stalled for the whole grace period.
        GONE
    }

    /// A member.
    ///
    /// @param isLeaving whether it has asked to leave
    record Seat(String id, boolean votes, Health health, boolean isLeaving) {

        boolean isReady() {
            return health == Health.READY;
        }

        boolean stays() {
            return !isLeaving && health != Health.GONE;
        }
    }

    /// What the leader should do.
    sealed interface Step {}

    /// Transfer leadership, because the leader is leaving.
    record HandOver(String to) implements Step {}

    /// Change the members to these.
    ///
    /// @param reason one clause for each member that is affected
    record Change(List<String> voters, List<String> learners, String reason) implements Step {}

    private Planner() {}

    /// @param members the voters and learners, with the leader as a voter that is ready
    /// @param applicants the other instances that have asked to join
    /// @param target the number of voters to aim for
    static Optional<Step> plan(
            String leader, List<Seat> members, List<String> applicants, int target) {
        List<Seat> best =
                members.stream()
                        .sorted(
                                Comparator.comparing((Seat it) -> !it.id.equals(leader))
                                        .thenComparing(Seat::health)
                                        .thenComparing(Seat::id))
                        .toList();
        List<Seat> before = where(best, Seat::votes);
        if (!hasMajority(before)) {
            return Optional.empty();
        }
        List<Seat> heirs = where(before, it -> it.isReady() && it.stays());
        if (before.getFirst().isLeaving && !heirs.isEmpty()) {
            return Optional.of(new HandOver(heirs.getFirst().id));
        }
        List<Seat> voters = voters(before, where(best, it -> !it.votes), target);
        List<Seat> learners = where(best, it -> !it.votes && it.stays() && !voters.contains(it));
        int room = Math.max(0, Cluster.MAX_INSTANCES - voters.size() - learners.size());
        List<String> admitted = applicants.stream().limit(room).toList();
        List<String> reasons =
                Stream.concat(
                                best.stream().flatMap(it -> reason(it, voters, learners).stream()),
                                admitted.stream().map(id -> id + " joins"))
                        .toList();
        return reasons.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Change(
                                ids(voters).toList(),
                                Stream.concat(ids(learners), admitted.stream()).toList(),
                                String.join("; ", reasons)));
    }

    /// The next voters. The leader is the first of `before`, and always remains.
    private static List<Seat> voters(List<Seat> before, List<Seat> learners, int target) {
        Seat leader = before.getFirst();
        List<Seat> next = new ArrayList<>(List.of(leader));
        fill(next, target, where(before, Seat::stays));
        // A leaving leader has no heir at this point, so it takes one even beyond the target.
        int seats = Math.max(target, next.size() + (leader.isLeaving ? 1 : 0));
        fill(next, seats, where(learners, it -> it.isReady() && it.stays()));
        // Only a voter that leaves on purpose shrinks the cluster. It may return otherwise.
        fill(next, target, where(before, it -> !it.isLeaving));
        if (learners.stream().anyMatch(it -> it.health == Health.UNSURE && it.stays())) {
            fill(next, target, before); // leaving voters wait for that successor
        }
        if (!hasMajority(next)) {
            // The leaving voters are about to stop. Without those that are down, the rest can go
            // on.
            next.removeIf(it -> it.health.compareTo(Health.DOWN) >= 0);
        }
        return hasMajority(next) ? next : before;
    }

    private static void fill(List<Seat> voters, int size, List<Seat> candidates) {
        for (Seat candidate : candidates) {
            if (voters.size() < size && !voters.contains(candidate)) {
                voters.add(candidate);
            }
        }
    }

    private static boolean hasMajority(List<Seat> voters) {
        return 2 * where(voters, Seat::isReady).size() > voters.size();
    }

    private static Optional<String> reason(Seat seat, List<Seat> voters, List<Seat> learners) {
        if (voters.contains(seat)) {
            return seat.votes ? Optional.empty() : Optional.of(seat.id + " gets a vote");
        }
        if (learners.contains(seat)) {
            return Optional.empty();
        }
        if (seat.isLeaving) {
            return Optional.of(seat.id + " leaves");
        }
        boolean isDown = seat.health.compareTo(Health.DOWN) >= 0;
        return Optional.of(
                seat.id
                        + " is dropped, as "
                        + (isDown ? "it does not answer" : "there are enough voters"));
    }

    private static List<Seat> where(List<Seat> seats, Predicate<Seat> test) {
        return seats.stream().filter(test).toList();
    }

    private static Stream<String> ids(List<Seat> seats) {
        return seats.stream().map(Seat::id);
    }
}
