package concord.simulation.world;

import concord.core.Concord;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Store;
import concord.simulation.RareState;
import concord.simulation.client.LastCalls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The course of every seed: twenty seconds of clients, changes and faults, after which every
/// member must serve again. Some seeds then end with a [Fork].
final class Scenario {

    private static final long TICK_MILLIS = 100;

    /// Longer than the slowest wait of the product: a minute for a founder that has vanished.
    private static final long RECOVERY_LIMIT = 90_000 * World.MILLI;

    private final World world;
    private final Disaster disaster;

    /// The last reason why an instance has not served; empty once it has.
    private final Map<Instance, String> problems = new HashMap<>();

    Scenario(World world) {
        this.world = world;
        this.disaster = new Disaster(world);
    }

    void run() {
        Thread.startVirtualThread(world.nemesis::run);
        Thread.startVirtualThread(new Operator(world)::run);
        long disasterTick = world.dice.oneIn(8) ? 40 + world.dice.below(60) : -1;
        if (disasterTick < 0 && world.dice.oneIn(5)) {
            Thread.startVirtualThread(new Rollback(world)::run);
        }
        for (long tick = 0; World.now() < World.FAULTS_END + 1_000 * World.MILLI; tick++) {
            if (tick == disasterTick) {
                disaster.prepare();
            }
            if (World.now() < World.FAULTS_END) {
                disaster.strike();
            }
            tick();
        }
        world.timeline.note("all faults have ended");
        awaitMajority();
        awaitService();
        world.era.clients.check();
        if (world.dice.oneIn(3)) {
            world.fork.run();
        }
    }

    private void tick() {
        if (hasBreakdown() && !world.canSpareAll(it -> it.isBroken)) {
            repair();
        }
        world.hosts.forEach(Host::supervise);
        world.wrongDisks.tick();
        world.open().forEach(Instance::checkProgress);
        World.sleep(TICK_MILLIS);
    }

    private boolean hasBreakdown() {
        return world.hosts.stream().anyMatch(it -> it.isBroken);
    }

    private void repair() {
        world.timeline.note("the broken machines are repaired");
        world.hosts.forEach(it -> it.isBroken = false);
    }

    /// A majority must serve without the machines that have broken down.
    private void awaitMajority() {
        while (hasBreakdown()) {
            if (world.open().map(this::problem).anyMatch(String::isEmpty)) {
                world.timeline.reach(RareState.SERVED_WITHOUT_A_MACHINE);
                repair();
                problems.clear();
            }
            requireTime("a majority runs, but does not serve");
            tick();
        }
    }

    private void requireTime(String failure) {
        if (World.now() > World.FAULTS_END + RECOVERY_LIMIT) {
            world.hosts.forEach(host ->
                    host.running()
                            .ifPresent(it -> world.timeline.note(host + ": " + it.describe())));
            world.timeline.fail(failure);
        }
    }

    private void awaitService() {
        for (List<String> waiting = waiting(); !waiting.isEmpty(); waiting = waiting()) {
            if (!world.hasMajority()
                    && world.hosts.stream()
                            .noneMatch(it -> it.wrong instanceof WrongDisk.Damaged)) {
                world.timeline.skip(
                        "liveness, since a change raced with the loss of a disk and no majority is left");
                return;
            }

            requireTime("no service after the faults have ended: " + String.join("; ", waiting));
            tick();
        }
    }

    /// The machines that must serve and have not, each with the reason.
    private List<String> waiting() {
        return world.hosts.stream()
                .filter(this::mustServe)
                .map(host -> Map.entry(host, host.running().map(this::problem).orElse("is down")))
                .filter(it -> !it.getValue().isEmpty())
                .map(it -> it.getKey() + " " + it.getValue())
                .toList();
    }

    private boolean mustServe(Host host) {
        return world.kind == World.Kind.AUTOPILOT
                || host.wrong instanceof WrongDisk.Wiped
                || host.wrong instanceof WrongDisk.Damaged
                || (world.hasFormed() ? host.isMember() : host.isFounder || host.hasOpened);
    }

    private String problem(Instance instance) {
        if (instance.host.wrong instanceof WrongDisk.Wiped) {
            return "has not exited without its files";
        }
        return instance.member()
                .map(member ->
                        problems.computeIfAbsent(
                                instance,
                                _ -> {
                                    instance.spawn(() -> serve(instance, member));
                                    return "has not answered";
                                }))
                .orElse("is not open");
    }

    private void serve(Instance instance, Concord member) {
        Store store = member.store().reading(Consistency.STRONG);
        LastCalls calls = new LastCalls(Objects.requireNonNull(instance.application));
        while (instance.member().isPresent()) {
            try {
                String failed = calls.problem();
                if (disaster.hasStruck() && store.get(Disaster.HEIRLOOM).isEmpty()) {
                    world.timeline.fail("the cluster lacks the data that it was built from");
                }
                if (instance.leads() && !hasBreakdown()) {
                    member.cluster().compareStates();
                }
                Objects.requireNonNull(instance.machine).compare();
                String problem = member.status().problem().orElse(failed);
                problems.put(instance, problem);
                if (problem.isEmpty()) {
                    return;
                }
            } catch (ConcordException e) {
                problems.put(instance, String.valueOf(e.getMessage()));
            }
            World.sleep(TICK_MILLIS);
        }
    }
}
