package concord.reliability.fault;

import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.Optional;

/// Gives a member a small disk and overwrites one key until the total log exceeds it. The live data
/// is far smaller, so the member must reclaim space, keep running and survive a restart.
final class SmallDisk {

    private static final String KEY = "faults/overwritten";

    /// Twice `limits.disk-reserve`.
    private static final int ROOM_MEGABYTES = 128;

    private static final int BYTES = 200_000;
    private static final int TIMES = 700;
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Duration STOP = Duration.ofSeconds(20);

    private final Scene scene;

    SmallDisk(Scene scene) {
        this.scene = scene;
    }

    Optional<Runnable> run(Machine target) {
        target.kill();
        target.toSmallDisk(ROOM_MEGABYTES);
        target.start();
        boolean fine = scene.requireHealthy(target, "on a small disk");
        Machine through = scene.next(target);
        for (int i = 0; i < TIMES && target.isRunning(); i++) {
            scene.probe().fill(through, KEY, BYTES, LIMIT);
        }
        scene.journal()
                .event(
                        "%s has %d MB left on its disk"
                                .formatted(target.name(), target.roomMegabytes()));
        target.mayEnd();
        fine = fine && scene.requireHealthy(target, "after its disk was filled with old log");
        if (fine) {
            target.stop(STOP);
            target.start();
            target.mayEnd();
            scene.requireHealthy(target, "after it was stopped with little room on its disk");
        }
        return Optional.of(() -> {
            target.kill();
            target.toUsualDisk();
            target.start();
        });
    }
}
