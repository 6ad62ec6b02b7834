package concord.reliability.fault;

import concord.reliability.client.Probe;
import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import concord.reliability.world.World;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The context and the checks shared by all faults.
///
/// @param world the machines
/// @param probe queries members
/// @param journal records events
/// @param random makes a fault's random choices
/// @param patience the time for a member to serve once it is open
/// @param otherImage an optional second build
public record Scene(
        World world,
        Probe probe,
        Journal journal,
        RandomGenerator random,
        Duration patience,
        Optional<Path> otherImage) {

    private static final Duration OPENING = Duration.ofMinutes(2);
    private static final Duration FILLING = Duration.ofSeconds(10);
    private static final int FILLED_BYTES = 400_000;

    /// Whether there is one member only.
    boolean isAlone() {
        return world.machines().size() == 1;
    }

    /// Returns the next member by number, or the same one if it is alone.
    Machine next(Machine machine) {
        return world.machines().get(machine.number() % world.machines().size());
    }

    /// Waits until a member that was started is open, or has ended.
    ///
    /// @return whether it is open
    boolean opens(Machine machine) {
        return probe.opens(machine, OPENING);
    }

    /// Waits until a started member is open, serves, and has the same state as the others.
    ///
    /// @return the unmet condition, if any
    Optional<String> problem(Machine machine) {
        if (!opens(machine)) {
            return Optional.of("does not open");
        }
        if (!Waiting.until(() -> probe.serves(machine), patience)) {
            return Optional.of("opens and does not serve");
        }
        // A member that an earlier fault has restarted gives no hash before it is open.
        if (!world.machines().stream().allMatch(this::opens)) {
            return Optional.of("opens, but another member does not");
        }
        int members = world.machines().size();
        boolean equal =
                members == 1
                        || Waiting.until(
                                () ->
                                        probe.hashes(machine)
                                                .filter(it -> it.size() == members)
                                                .map(Map::values)
                                                .filter(it -> it.stream().distinct().count() == 1)
                                                .isPresent(),
                                patience);
        return equal
                ? Optional.empty()
                : Optional.of("opens, but not all members report its state hash");
    }

    /// Records an anomaly unless a started member becomes healthy.
    ///
    /// @param when describes the preceding fault
    /// @return whether the member is healthy
    boolean requireHealthy(Machine machine, String when) {
        Optional<String> problem = problem(machine);
        problem.ifPresent(it ->
                journal.anomaly(
                        "%s %s, %s%n%s".formatted(machine.name(), it, when, machine.lastLines())));
        return problem.isEmpty();
    }

    /// Checks all members, stopping at the first unhealthy one.
    public boolean requireAllHealthy(String when) {
        return world.machines().stream().allMatch(machine -> requireHealthy(machine, when));
    }

    /// Records the reason that a member gave for exiting, or an anomaly if it gave none.
    ///
    /// @param about text that the reason must contain
    void requireCause(Machine machine, String about) {
        Optional<String> cause =
                machine.output().stream()
                        .filter(line -> line.startsWith("concord: "))
                        .filter(line -> line.contains(about))
                        .findFirst();
        if (cause.isPresent()) {
            journal.event(machine.name() + " refuses: " + cause.get());
        } else {
            journal.anomaly(
                    "%s ends and does not name %s%n%s"
                            .formatted(machine.name(), about, machine.lastLines()));
        }
    }

    /// Writes enough for every member to write a snapshot.
    void causeSnapshots(String key) {
        Machine any = probe.leader().orElse(world.machines().getFirst());
        for (int i = 0; i < 4; i++) {
            probe.fill(any, key, FILLED_BYTES, FILLING);
        }
    }

    /// Returns the means to add, remove or replace this member through another.
    Roster rosterFor(Machine machine) {
        return new Roster(this, next(machine));
    }

    /// Removes a member from the cluster, empties its disk, and adds it again.
    void rejoin(Machine machine) {
        rosterFor(machine).rebuild(machine);
    }
}
