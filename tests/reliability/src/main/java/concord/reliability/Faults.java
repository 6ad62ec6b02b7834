package concord.reliability;

import concord.reliability.client.Probe;
import concord.reliability.client.Waiting;
import concord.reliability.fault.Fault;
import concord.reliability.fault.Injector;
import concord.reliability.world.Machine;
import concord.reliability.world.World;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Injects the faults of a period into a cluster of fixed members, and heals them.
record Faults(World world, Plan plan, Report report, Probe probe) {

    private static final Duration OPENING = Duration.ofMinutes(2);

    /// Returns once all members serve again.
    void run(List<Fault> faults, RandomGenerator random) {
        inject(faults, random);
        awaitService();
    }

    private void inject(List<Fault> faults, RandomGenerator random) {
        Injector injector = new Injector(plan.scene(world, probe, report, random));
        Deque<Runnable> ends = new ArrayDeque<>();
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            Optional<Runnable> end = injector.begin(fault);
            if (end.isPresent()) {
                report.fault(fault.kind());
                ends.push(end.get());
            } else {
                report.event("did not take hold: " + fault);
            }
            if (!fault.kind().isScenario()) {
                Waiting.pass(fault.length());
            }
            boolean nextJoins = i + 1 < faults.size() && faults.get(i + 1).joins();
            if (!nextJoins) {
                while (!ends.isEmpty()) {
                    ends.pop().run();
                }
                report.event("healed");
                Waiting.pass(fault.rest());
                restartMembers();
            }
        }
    }

    /// Restarts dead members. A member may exit only if it was killed or its disk failed.
    private void restartMembers() {
        for (Machine machine : world.machines()) {
            if (machine.endedByItself()) {
                report.anomaly(machine.name() + " exited unexpectedly\n" + machine.lastLines());
            }
            machine.start();
        }
    }

    /// Waits for restarted JVMs to open, then requires all members to serve within seconds.
    private void awaitService() {
        long healed = System.nanoTime();
        restartMembers();
        for (Machine machine : world.machines()) {
            if (!probe.opens(machine, OPENING)) {
                report.anomaly(machine.name() + " does not open\n" + machine.lastLines());
            }
        }
        long open = System.nanoTime();
        Duration limit = Duration.ofSeconds(plan.serveWithinSeconds());
        for (Machine machine : world.machines()) {
            Duration left = limit.minusNanos(System.nanoTime() - open);
            if (!Waiting.until(() -> probe.serves(machine), left)) {
                report.anomaly(
                        "%s does not serve %s after all were open%n%s"
                                .formatted(machine.name(), limit, machine.lastLines()));
            }
        }
        Duration took = Duration.ofNanos(System.nanoTime() - open);
        report.recovered(took);
        report.event(
                "all were open after %d ms, and served %d ms later"
                        .formatted((open - healed) / 1_000_000, took.toMillis()));
    }
}
