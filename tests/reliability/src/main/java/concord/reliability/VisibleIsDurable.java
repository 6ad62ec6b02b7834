package concord.reliability;

import concord.reliability.client.Probe;
import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import concord.reliability.world.World;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Checks that a visible write is durable. A single member is killed between a write and its sync,
/// serves the entry after a restart, and then loses power. The entry must survive.
final class VisibleIsDurable {

    private static final String KEY = "visible";
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int SYNC_MILLIS = 60_000;

    private VisibleIsDurable() {}

    static void check(World world, Report report, RandomGenerator random) {
        Machine machine = world.machines().getFirst();
        Probe probe = new Probe(world.machines());
        machine.slowDisk(SYNC_MILLIS);
        probe.put(machine, KEY, "1"); // no answer: its sync does not end
        machine.kill();
        machine.slowDisk(0);
        machine.start();
        if (!Waiting.until(() -> finds(probe, machine).isPresent(), PATIENCE)) {
            report.anomaly(machine.name() + " does not come back\n" + machine.lastLines());
            return;
        }
        boolean isVisible = finds(probe, machine).orElse(false);
        if (!isVisible) {
            report.anomaly("the entry was not written when " + machine.name() + " was killed");
        }
        machine.kill();
        long lost = machine.losePower(false, random);
        machine.start();
        if (!Waiting.until(() -> finds(probe, machine).isPresent(), PATIENCE)) {
            report.anomaly(
                    machine.name()
                            + " does not come back after a power loss\n"
                            + machine.lastLines());
            return;
        }
        if (!finds(probe, machine).orElse(false)) {
            report.anomaly("a power loss of " + lost + " bytes removed an entry that was visible");
            return;
        }
        report.event("a visible entry survived a power loss of " + lost + " bytes");
    }

    /// Whether a strong read finds the entry; empty when the member does not answer.
    private static Optional<Boolean> finds(Probe probe, Machine machine) {
        return probe.list(machine, KEY).map(entries -> entries.containsKey(KEY));
    }
}
