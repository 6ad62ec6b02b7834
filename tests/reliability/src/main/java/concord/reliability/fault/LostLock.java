package concord.reliability.fault;

import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.Optional;

/// Deletes the lock files of a member, and starts a second process on its directory. That process
/// must be refused, even while the member is paused and cannot lock the files again.
final class LostLock {

    private static final Duration REFUSAL = Duration.ofSeconds(30);

    private final Scene scene;

    LostLock(Scene scene) {
        this.scene = scene;
    }

    Optional<Runnable> run(Machine target, int variant) {
        if (!scene.opens(target) || target.runsOtherBuild()) {
            return Optional.empty();
        }
        boolean pauses = variant % 2 == 0;
        if (pauses) {
            target.pause();
        }
        target.deleteLockFiles();
        scene.journal()
                .event(target.name() + " has lost its lock files" + (pauses ? " in a pause" : ""));
        String said = target.runSecondProcess(REFUSAL);
        target.resume();
        if (!said.contains("is in use by")) {
            scene.journal()
                    .anomaly(
                            "no lock keeps a second process from the log of %s%n%s"
                                    .formatted(target.name(), said));
        }
        scene.requireHealthy(target, "after its lock files were deleted");
        return Optional.of(() -> {});
    }
}
