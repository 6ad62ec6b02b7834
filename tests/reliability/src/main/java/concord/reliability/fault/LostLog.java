package concord.reliability.fault;

import concord.reliability.world.Machine;
import java.util.Optional;

/// Removes only a member's `raft/` directory, as an unmounted volume or a partial restore would.
/// The member has lost acknowledged entries, so it must not open and vote. The remedy is to remove,
/// wipe and re-add it.
final class LostLog {

    private final Scene scene;

    LostLog(Scene scene) {
        this.scene = scene;
    }

    Optional<Runnable> run(Machine target) {
        target.kill();
        target.loseLog();
        scene.journal().event(target.name() + " has lost raft/");
        target.start();
        target.mayEnd();
        if (scene.opens(target)) {
            scene.journal()
                    .anomaly(target.name() + " has lost its log and opens: it votes without it");
        } else {
            scene.requireCause(target, "raft");
        }
        return Optional.of(() -> {
            if (scene.isAlone()) {
                target.kill();
                target.restoreLog();
                target.start();
            } else {
                scene.rejoin(target);
            }
        });
    }
}
