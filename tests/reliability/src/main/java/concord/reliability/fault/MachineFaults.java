package concord.reliability.fault;

import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/// Process, power, clock and disk faults.
final class MachineFaults {

    private static final Duration[] JUMPS = {
        Duration.ofHours(2),
        Duration.ofHours(-2),
        Duration.ofSeconds(90),
        Duration.ofSeconds(-90),
        Duration.ofMillis(1_500),
        Duration.ofMillis(-1_500),
        Duration.ofDays(400)
    };

    /// A sync delay long enough for several writes to be batched into the next sync.
    private static final int GATHERING_MILLIS = 300;

    private static final int WRITERS = 4;
    private static final int SEVERAL_SECTORS = 3_000;
    private static final Duration SHORTLY = Duration.ofSeconds(1);

    private final Scene scene;

    MachineFaults(Scene scene) {
        this.scene = scene;
    }

    Runnable pause(Machine target) {
        target.pause();
        scene.journal().event("pause of " + target.name());
        return target::resume;
    }

    Runnable kill(Machine target, int variant) {
        target.kill();
        if (variant % 2 == 0) {
            scene.journal().event("kill -9 of " + target.name());
        } else {
            long lost = target.losePower(false, scene.random());
            scene.journal().event("power loss of %s, %d bytes".formatted(target.name(), lost));
        }
        return target::start;
    }

    Runnable killAll() {
        return losePower(scene.world().machines(), false);
    }

    /// Drops sectors from the middle of a batch of writes.
    Runnable loseSectors(Machine target, int variant) {
        List<Machine> targets = variant % 2 == 0 ? List.of(target) : scene.world().machines();
        targets.forEach(it -> it.slowDisk(GATHERING_MILLIS));
        AtomicBoolean gathered = new AtomicBoolean();
        for (Machine machine : scene.world().machines()) {
            for (int i = 0; i < WRITERS; i++) {
                String key = "faults/sectors/" + machine.name() + i;
                Thread.startVirtualThread(() -> {
                    while (!gathered.get()) {
                        scene.probe().fill(machine, key, SEVERAL_SECTORS, SHORTLY);
                    }
                });
            }
        }
        Waiting.pass(Duration.ofMillis(3 * GATHERING_MILLIS + variant % GATHERING_MILLIS));
        gathered.set(true);
        Runnable end = losePower(targets, true);
        targets.forEach(it -> it.slowDisk(0));
        return end;
    }

    private Runnable losePower(List<Machine> targets, boolean anySectors) {
        targets.forEach(Machine::kill);
        long lost = 0;
        for (Machine machine : targets) {
            lost += machine.losePower(anySectors, scene.random());
        }
        scene.journal()
                .event(
                        "power loss of %s, %d bytes%s"
                                .formatted(
                                        targets.stream().map(Machine::name).toList(),
                                        lost,
                                        anySectors ? " in any sectors" : ""));
        return () -> targets.forEach(Machine::start);
    }

    Runnable clock(Machine target, int variant) {
        Duration jump = JUMPS[variant % JUMPS.length];
        scene.journal().event("clock of " + target.name() + " jumps by " + jump);
        target.shiftClock(jump);
        return () -> target.shiftClock(Duration.ZERO);
    }

    Runnable disk(Machine target, int variant) {
        switch (variant % 4) {
            case 0 -> {
                scene.journal().event("syncs of " + target.name() + " fail");
                target.failingDisk(true, false);
            }
            case 1 -> {
                scene.journal().event("writes of " + target.name() + " fail");
                target.failingDisk(false, true);
            }
            default -> {
                int millis = 20 + variant % 400;
                scene.journal()
                        .event("syncs of " + target.name() + " take " + millis + " ms longer");
                target.slowDisk(millis);
            }
        }
        return () -> {
            target.slowDisk(0);
            target.failingDisk(false, false);
            // A member whose disk failed has exited or is about to.
            if (variant % 4 < 2) {
                target.kill();
                target.start();
            }
        };
    }

    /// Restarts a member with the other build, as in a rolling upgrade.
    Runnable build(Machine target) {
        scene.otherImage().ifPresent(image -> target.restart(target.usual().image(image)));
        scene.journal().event(target.name() + " runs the other build");
        return () -> target.restart(target.usual());
    }
}
