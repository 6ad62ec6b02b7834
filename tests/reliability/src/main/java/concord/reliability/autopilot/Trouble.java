package concord.reliability.autopilot;

import concord.reliability.client.Probe;
import concord.reliability.client.Waiting;
import concord.reliability.fault.FaultKind;
import concord.reliability.fault.Journal;
import concord.reliability.world.Machine;
import concord.reliability.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/// Injects one fault after the other while a round runs, but never into a majority of the voters.
///
/// A fault begins only if three members vote and three ready instances stay, and until it is over
/// no stop leaves fewer. It hits one instance, since a learner may be about to get a vote; or
/// several learners, while nothing stops. It is over once each victim serves again, or has ended
/// and is no member. That covers a victim that was stopped and could not leave.
public final class Trouble {

    /// The faults that it can inject.
    public static final Set<FaultKind> KINDS =
            Set.of(FaultKind.KILL, FaultKind.PAUSE, FaultKind.PARTITION);

    /// The value of `cluster.replace-after`. A fault lasts up to twice as long.
    public static final Duration REPLACE_AFTER = Duration.ofSeconds(5);

    private static final Duration SETTLING = Duration.ofMillis(300);
    private static final Duration NEXT_CHANGE = Duration.ofSeconds(6);
    private static final int INTO_CHANGE_MILLIS = 150;
    private static final int SHORTEST_MILLIS = 300;
    private static final int LONGEST_REST_MILLIS = 2_000;
    private static final int MOST_LEARNERS = 3;

    private final World world;
    private final Fleet fleet;
    private final Journal journal;
    private final List<FaultKind> kinds;
    private final RandomGenerator random;
    private final Probe probe = new Probe(List.of());
    private volatile boolean isOver;

    /// @param kinds some of [#KINDS]
    public Trouble(
            World world,
            Fleet fleet,
            Journal journal,
            List<FaultKind> kinds,
            RandomGenerator random) {
        this.world = world;
        this.fleet = fleet;
        this.journal = journal;
        this.kinds = kinds;
        this.random = random;
    }

    /// Runs a round amid faults, and waits until the last is over.
    ///
    /// @return the number of faults
    public int during(Runnable round) {
        var faults =
                CompletableFuture.supplyAsync(this::inject, Thread.ofPlatform().daemon()::start);
        try {
            round.run();
        } finally {
            isOver = true;
        }
        return faults.join();
    }

    private int inject() {
        int faults = 0;
        try {
            while (!isOver) {
                if (fleet.reserve()) {
                    injectOne();
                    faults++;
                    fleet.release();
                    // Stops wait for that too, and need their turn before the next fault.
                    fleet.require(fleet::areSuccessorsReady, "a successor does not get ready");
                    pass(SHORTEST_MILLIS, LONGEST_REST_MILLIS);
                } else {
                    pass(10, 20);
                }
            }
        } catch (Fleet.Stuck e) {
            // the round ends at its next wait
        }
        return faults;
    }

    private void injectOne() {
        FaultKind kind = kinds.get(random.nextInt(kinds.size()));
        Duration length =
                Duration.ofMillis(random.nextLong(SHORTEST_MILLIS, 2 * REPLACE_AFTER.toMillis()));
        fleet.require(this::haveThreeSettledVotes, "three instances are ready, but do not vote");
        boolean isAmidChange = random.nextInt(3) > 0 && awaitChange();
        Members members = awaitThreeVotes();
        List<Machine> victims = choose(members);
        journal.event(
                "%s of %s (%s)%s"
                        .formatted(
                                kind,
                                Fleet.names(victims),
                                members.role(victims.getFirst()),
                                kind == FaultKind.KILL ? "" : " for " + length.toMillis() + " ms"));
        victims.forEach(victim -> set(kind, victim, true));
        journal.fault(kind);
        journal.note(
                "faults at "
                        + (victims.size() > 1
                                ? "several learners"
                                : "a " + members.role(victims.getFirst())));
        if (isAmidChange) {
            journal.note("faults just after a change began");
        }
        if (kind != FaultKind.KILL) {
            if (length.compareTo(REPLACE_AFTER) > 0) {
                journal.note("faults that outlast replace-after");
            }
            Waiting.pass(length);
            victims.forEach(victim -> set(kind, victim, false));
        }
        for (Machine victim : victims) {
            fleet.require(
                    () -> isDealtWith(victim), victim.name() + " neither serves nor is dropped");
        }
        journal.event("the " + kind + " is over");
    }

    /// The leader lists a third voter while the old two are still needed. A write that begins after
    /// the change has ended commits it.
    private boolean haveThreeSettledVotes() {
        if (threeVotes().isEmpty()) {
            return false;
        }
        Machine any = fleet.targets().all().getLast();
        boolean serves = probe.serves(any);
        Waiting.pass(SETTLING);
        return serves && probe.serves(any);
    }

    private Optional<Members> threeVotes() {
        return fleet.members().filter(it -> it.voters() >= Fleet.VOTERS);
    }

    /// Waits for a SIGTERM or a change of the members, and a moment longer.
    private boolean awaitChange() {
        int signals = fleet.signals();
        Optional<Members> before = fleet.members();
        BooleanSupplier hasBegun =
                () -> fleet.signals() > signals || !fleet.members().equals(before);
        Waiting.until(() -> isOver || hasBegun.getAsBoolean(), NEXT_CHANGE);
        boolean isAmidChange = hasBegun.getAsBoolean();
        pass(0, INTO_CHANGE_MILLIS);
        return isAmidChange;
    }

    /// If no learner was up to date when a voter left, the cluster has two voters for a while.
    private Members awaitThreeVotes() {
        while (true) {
            Optional<Members> members = threeVotes();
            if (members.isPresent()) {
                return members.get();
            }
            fleet.require(
                    this::haveThreeSettledVotes, "three instances are ready, but do not vote");
        }
    }

    private List<Machine> choose(Members members) {
        List<Machine> all = new ArrayList<>(fleet.existing());
        all.removeIf(it -> !it.isRunning());
        Collections.shuffle(all, random);
        List<Machine> learners = having(Members.LEARNER, members, all);
        List<Machine> preferred =
                switch (random.nextInt(6)) {
                    case 0, 1 -> having(Members.LEADER, members, all);
                    case 2 -> having(Members.FOLLOWER, members, all);
                    case 3, 4 -> learners;
                    default -> all;
                };
        if (preferred.equals(learners)
                && learners.size() > MOST_LEARNERS
                && members.voters() == Fleet.VOTERS
                && fleet.reserveAll()) {
            return learners.subList(0, MOST_LEARNERS);
        }
        return List.of((preferred.isEmpty() ? all : preferred).getFirst());
    }

    private static List<Machine> having(String role, Members members, List<Machine> machines) {
        return machines.stream().filter(it -> members.role(it).equals(role)).toList();
    }

    private void set(FaultKind kind, Machine victim, boolean isOn) {
        if (kind == FaultKind.KILL) {
            fleet.kill(victim);
        } else if (kind == FaultKind.PARTITION) {
            world.isolate(victim, isOn);
        } else if (isOn) {
            victim.pause();
        } else {
            victim.resume();
        }
    }

    private boolean isDealtWith(Machine victim) {
        boolean hasEnded = !victim.isRunning();
        return fleet.members()
                .filter(it -> hasEnded ? !it.has(victim) : it.has(victim) && probe.serves(victim))
                .isPresent();
    }

    private void pass(int fromMillis, int toMillis) {
        LockSupport.parkNanos(random.nextLong(fromMillis, toMillis) * 1_000_000);
    }
}
