package concord.reliability.fault;

import concord.reliability.client.Probe;
import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import concord.reliability.world.Setup;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Rebuilds the first member of a cluster that grew from one, kills the leader during the catch-up,
/// and restarts both. The part of the log that has arrived names the first member as the only
/// voter, but it must not elect itself.
///
/// This needs a young cluster without a snapshot, so it runs on two machines before the cluster of
/// the run is formed, and leaves their disks empty.
public final class FirstMember {

    private static final String KEY = "first";

    /// More than the leader sends in one message.
    private static final int MEGABYTES = 28;

    private static final int KILOBYTES_PER_SECOND = 4_000;
    private static final int QUEUE_MILLIS = 200;

    /// For writing the entries that have arrived.
    private static final Duration WRITING = Duration.ofSeconds(1);

    /// Long enough for several elections.
    private static final Duration OBSERVED = Duration.ofSeconds(5);

    private static final Duration OPENING = Duration.ofMinutes(2);

    private final Scene scene;
    private final Probe probe;
    private final Machine first;
    private final Machine second;

    public FirstMember(Scene scene) {
        this.scene = scene;
        this.probe = scene.probe();
        this.first = scene.world().machines().get(0);
        this.second = scene.world().machines().get(1);
    }

    /// Runs the scenario.
    public void run() {
        if (grow() && interruptRebuild()) {
            scene.journal().fault(FaultKind.FIRST_MEMBER);
            if (hasOneHistory() && new Roster(scene, second).add(first)) {
                require("the rebuilt n1 does not catch up", () -> reads(first, "new"));
            }
        }
        for (Machine machine : List.of(first, second)) {
            machine.reset();
        }
    }

    private Setup among(Machine machine, Machine... members) {
        return machine.usual()
                .with("--snapshot-log-bytes=256MiB")
                .with("--cluster-members=" + scene.world().clusterMembers(List.of(members)));
    }

    private boolean grow() {
        first.restart(among(first, first));
        if (!require("n1 does not serve alone", () -> probe.put(first, KEY, "old").isPresent())) {
            return false;
        }
        for (int i = 0; i < 2 * MEGABYTES; i++) {
            probe.fill(first, "filler", 1 << 19, scene.patience());
        }
        second.restart(among(second, first, second));
        return new Roster(scene, first).add(second)
                && require("n2 does not serve", () -> probe.put(second, KEY, "new").isPresent());
    }

    private boolean interruptRebuild() {
        Roster roster = new Roster(scene, second);
        if (!roster.remove(first)) {
            return false;
        }
        first.kill();
        first.empty();
        first.restart(among(first, first, second));
        require("n1 does not wait to be added", () -> Roster.isWaiting(first));
        scene.world().network().slow(second.number(), KILOBYTES_PER_SECOND, QUEUE_MILLIS);
        Thread.startVirtualThread(() -> roster.askToAdd(first));
        boolean begun = require("n1 receives no log", first::hasLog);
        second.kill();
        Waiting.pass(WRITING);
        first.kill();
        scene.world().network().unthrottle(second.number());
        scene.journal().event("kill -9 of n2, which leads, and of n1, which catches up");
        first.start();
        second.start();
        return begun;
    }

    private boolean hasOneHistory() {
        if (!require("n2 does not serve after its restart", () -> reads(second, "new"))) {
            return false;
        }
        Waiting.until(
                () -> probe.isOpen(first) || Roster.isWaiting(first) || !first.isRunning(),
                OPENING);
        boolean split = Waiting.until(() -> reads(first, "old"), OBSERVED);
        if (split) {
            boolean writes = probe.put(first, KEY, "split").isPresent();
            scene.journal()
                    .anomaly(
                            "two leaders: a strong read through the rebuilt n1 is stale"
                                    + (writes && reads(second, "new")
                                            ? ", and n2 lacks a write that n1 acknowledged"
                                            : ""));
        }
        return !split;
    }

    private boolean reads(Machine machine, String value) {
        return probe.get(machine, KEY).equals(Optional.of(value));
    }

    private boolean require(String otherwise, BooleanSupplier condition) {
        boolean met = Waiting.until(condition, OPENING);
        if (!met) {
            scene.journal()
                    .anomaly(
                            "%s%n%s%n%s"
                                    .formatted(otherwise, first.lastLines(), second.lastLines()));
        }
        return met;
    }
}
