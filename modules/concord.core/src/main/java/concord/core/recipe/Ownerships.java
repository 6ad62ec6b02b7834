package concord.core.recipe;

import static java.util.stream.Collectors.toCollection;

import concord.core.hold.Background;
import concord.core.hold.Group;
import concord.core.hold.GroupMember;
import concord.core.hold.Share;
import concord.core.hold.Share.Owned;
import concord.core.hold.Stopwatch;
import concord.core.hold.Supervisor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The [Partition]s of an [Assignment], with their work. Only the assignment's thread adds them,
/// and any thread may stop them.
final class Ownerships {

    /// The first and the longest time for which an instance stays out after a setback.
    private static final Duration FIRST_ABSENCE = Duration.ofSeconds(2);

    private static final Duration LONGEST_ABSENCE = Duration.ofMinutes(1);

    /// The time for which it stays out if no other member is left to do the work.
    private static final Duration ABSENCE_ALONE = Duration.ofSeconds(1);

    private static final Duration POLL = Duration.ofMillis(50);

    private final RecipeRuntime runtime;
    private final PartitionWork work;
    private final Duration ttl;
    private final Setback setback;

    /// The last ownership of each partition. An ended one stays, so that it never starts again.
    private final Map<Integer, Partition> last = new ConcurrentHashMap<>();

    /// The ownerships that have not been seen to end. Only the assignment's thread uses it.
    private final Set<Partition> running = new LinkedHashSet<>();

    /// Those whose work has closed the assignment.
    private final Set<Supervisor> waiting = ConcurrentHashMap.newKeySet();

    private Duration absence = FIRST_ABSENCE;
    private volatile boolean isLeaving;

    Ownerships(RecipeRuntime runtime, Group group, PartitionWork work, Duration ttl) {
        this.runtime = runtime;
        this.work = work;
        this.ttl = ttl;
        this.setback = new Setback(runtime.background, "a partition of '" + group.name() + "'");
    }

    /// Starts the work of new partitions, and ends that of all which the member does not keep.
    ///
    /// @return the partitions that it must release, since they have no work any more
    List<Owned> follow(Share share, GroupMember member, KeptLease lease) {
        Set<Owned> kept = new HashSet<>(share.keep());
        Set<Owned> givenUp = new HashSet<>(share.giveUp());
        for (Partition each : running) {
            if (givenUp.contains(each.owned)) {
                each.supervisor.stop();
            } else if (!kept.contains(each.owned)) {
                each.supervisor.abort();
            }
        }
        List<Owned> idle = new ArrayList<>();
        boolean canStart = true; // each refused thread costs milliseconds, so one is enough
        for (Owned owned : Stream.concat(share.keep().stream(), givenUp.stream()).toList()) {
            if (canStart && kept.contains(owned) && mayStart(owned, lease)) {
                canStart = start(member, lease, owned);
            }
            if (!hasWork(owned)) {
                idle.add(owned);
            }
        }
        // This comes last, so that no partition that has failed is released unnoticed.
        for (var each = running.iterator(); each.hasNext(); ) {
            Supervisor supervisor = each.next().supervisor;
            if (supervisor.hasEnded()) {
                supervisor.failure().ifPresent(this::stayOutAfter);
                each.remove();
            }
        }
        return idle;
    }

    /// Whether this ownership has a supervisor that has not ended.
    boolean hasWork(Owned owned) {
        Partition known = last.get(owned.partition());
        return known != null && known.owned.equals(owned) && !known.supervisor.hasEnded();
    }

    /// The work of the last ownership must have returned. A restore can bring back an earlier one
    /// of the same lease, whose token has been overtaken.
    private boolean mayStart(Owned owned, KeptLease lease) {
        Partition before = last.get(owned.partition());
        return before == null
                || (before.supervisor.hasEnded()
                        && (before.token() < owned.token() || !before.lease.equals(lease)));
    }

    /// @return whether the work runs
    private boolean start(GroupMember member, KeptLease lease, Owned owned) {
        var partition = new Partition(member, lease, owned, runtime.background, ttl);
        Supervisor supervisor = partition.supervisor;
        running.add(partition);
        last.put(owned.partition(), partition);
        try {
            if (isLeaving) { // stopAll() may have missed it
                supervisor.stop();
            } else {
                var attempt = runtime.monitor.begin(Claim.Kind.PARTITION, partition.toString());
                attempt.end(LockObserver.Outcome.ACQUIRED);
                supervisor.whenEnded(() -> attempt.endHoldOnAnyThread(supervisor.wasLost()));
                partition.start(work, setback::log);
            }
        } catch (Throwable e) {
            supervisor.fail(e);
        }
        return !supervisor.hasEnded();
    }

    /// The absence doubles while the others do the work that fails here.
    private void stayOutAfter(Throwable failure) {
        if (!setback.isOpen() && setback.hasLasted(LONGEST_ABSENCE)) {
            absence = FIRST_ABSENCE;
        }
        setback.open(failure);
    }

    /// Decides whether the instance takes no partitions for now, and so must not be a member.
    ///
    /// @param wantsMore whether it would join or take a partition otherwise
    /// @param isAlone whether the group has no member
    boolean staysOut(boolean wantsMore, boolean isAlone) {
        if (setback.isOpen() && setback.hasLasted(isAlone ? ABSENCE_ALONE : absence)) {
            Duration doubled = Collections.min(List.of(absence.multipliedBy(2), LONGEST_ABSENCE));
            absence = isAlone ? FIRST_ABSENCE : doubled;
            setback.close();
        }
        if (wantsMore && !setback.isOpen()) {
            checkThreads();
        }
        return setback.isOpen()
                || running.stream()
                        .map(it -> it.supervisor)
                        .anyMatch(it -> it.outlivesHold() || it.overdue().isPresent());
    }

    /// Starts a thread on trial. The renewals get theirs first, before the work can take all.
    private void checkThreads() {
        try {
            runtime.background.now(() -> {});
            Background.threads("concord-partition").start(() -> {});
        } catch (OutOfMemoryError refused) {
            stayOutAfter(refused);
            setback.log(refused);
        }
    }

    /// Interrupts the work under a lease that is lost.
    void abortAll(KeptLease lost) {
        for (Partition each : last.values()) {
            if (each.lease.equals(lost)) {
                each.supervisor.abort();
            }
        }
    }

    /// Asks all work to end, and starts none from now on.
    void stopAll() {
        isLeaving = true;
        last.values().forEach(it -> it.supervisor.stop());
    }

    /// Waits for a limited time, and returns whether all work has returned.
    boolean awaitEnd(Duration limit) {
        return running.stream().allMatch(it -> it.supervisor.stopAndAwaitEnd(limit));
    }

    /// If the caller is the work of a partition, waits for at most the TTL for all other work that
    /// does not wait here too.
    ///
    /// @return whether the caller is such work
    boolean awaitOthers() {
        List<Supervisor> all = last.values().stream().map(it -> it.supervisor).toList();
        if (!waiting.addAll(all.stream().filter(Supervisor::hasCaller).toList())) {
            return all.stream().anyMatch(Supervisor::hasCaller);
        }
        Stopwatch waited = Stopwatch.start(runtime.background);
        for (Supervisor other : all) {
            while (!waiting.contains(other)
                    && !waited.shows(ttl)
                    && !other.stopAndAwaitEnd(POLL)) {}
        }
        Thread.currentThread().interrupt(); // the waits have consumed the caller's interrupts
        return true;
    }

    SortedSet<Integer> held() {
        return last.values().stream()
                .filter(Partition::isHeld)
                .map(Partition::number)
                .collect(toCollection(TreeSet::new));
    }

    Optional<String> problem() {
        return last.values().stream()
                .flatMap(it -> it.supervisor.overdue().stream())
                .findFirst()
                .or(setback::problem);
    }
}
