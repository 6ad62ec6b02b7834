package concord.reliability.fault;

import com.fasterxml.jackson.databind.JsonNode;
import concord.reliability.client.Connection;
import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Changes the members as an operator would: repeats a request until the member list shows its
/// effect. A change that never succeeds is an anomaly.
///
/// @param scene the cluster
/// @param through the member that gets the requests, and is not changed by them
record Roster(Scene scene, Machine through) {

    private static final Duration CHANGE = Duration.ofMinutes(2);
    private static final Set<String> VOTERS = Set.of("leader", "follower");

    /// Removes a member, empties its disk, and adds it again.
    void rebuild(Machine machine) {
        remove(machine);
        startEmpty(machine);
        add(machine);
    }

    /// Starts a machine that is no member with an empty disk, and waits until it can be added.
    void startEmpty(Machine machine) {
        machine.kill();
        machine.empty();
        Waiting.until(
                () -> {
                    machine.start(); // it refuses while a member has yet to learn of its removal
                    return isWaiting(machine);
                },
                CHANGE);
    }

    /// Whether a machine has said that it waits to be added.
    static boolean isWaiting(Machine machine) {
        return machine.output().stream().anyMatch(line -> line.contains("Waiting to be added"));
    }

    /// Adds a member that was started with an empty disk.
    boolean add(Machine machine) {
        return change("added", machine, () -> askToAdd(machine), roles -> votes(machine, roles));
    }

    /// Makes one attempt to add a member.
    JsonNode askToAdd(Machine machine) {
        return scene.probe().add(through, machine, address(machine));
    }

    /// Removes a member, which then exits if it is running.
    boolean remove(Machine machine) {
        machine.mayEnd();
        return change(
                "removed",
                machine,
                () -> scene.probe().remove(through, machine),
                roles -> !roles.containsKey(machine.name()));
    }

    /// Replaces a member with one that was started with an empty disk.
    boolean replace(Machine old, Machine successor) {
        old.mayEnd();
        return change(
                "replaced",
                old,
                () -> scene.probe().replace(through, old, successor, address(successor)),
                roles -> votes(successor, roles) && !roles.containsKey(old.name()));
    }

    private static boolean votes(Machine machine, Map<String, String> roles) {
        return VOTERS.contains(roles.getOrDefault(machine.name(), ""));
    }

    private String address(Machine machine) {
        return scene.world().network().raftAddress(machine.number());
    }

    private boolean change(
            String how,
            Machine machine,
            Supplier<JsonNode> request,
            Predicate<Map<String, String>> isDone) {
        String[] last = {""};
        boolean done =
                Waiting.until(
                        () -> {
                            JsonNode answer = request.get();
                            last[0] = answer.toString();
                            return Connection.isOk(answer)
                                    || scene.probe().roles(through).filter(isDone).isPresent();
                        },
                        CHANGE);
        if (done) {
            scene.journal().event(machine.name() + " was " + how);
            scene.journal().memberChange(how);
        } else {
            scene.journal()
                    .anomaly(
                            "%s cannot be %s: %s%n%s"
                                    .formatted(machine.name(), how, last[0], machine.lastLines()));
        }
        return done;
    }
}
