package concord.reliability.fault;

import concord.reliability.world.Damage;
import concord.reliability.world.Machine;
import java.util.Optional;

/// Flips a bit in a random file of a stopped member. The member must start intact, or refuse with a
/// reason, after which the file is restored. It must never open with data missing.
final class FlippedBit {

    private static final String KEY = "faults/snapshots";

    private final Scene scene;

    FlippedBit(Scene scene) {
        this.scene = scene;
    }

    Optional<Runnable> run(Machine target) {
        scene.causeSnapshots(KEY);
        target.kill();
        Damage damage = target.flipBit(scene.random());
        scene.journal().event("%s: %s".formatted(target.name(), damage));
        target.start();
        target.mayEnd();
        boolean opens = scene.opens(target);
        if (!opens) {
            scene.requireCause(target, damage.file());
        }
        boolean healthy = opens && scene.requireHealthy(target, "after " + damage);
        return Optional.of(() -> {
            if (healthy) {
                return;
            }
            target.kill();
            // Do not roll back a member that has run since: it may have voted or acknowledged.
            if (!opens && damage.undo()) {
                target.start();
            } else if (!scene.isAlone()) {
                scene.rejoin(target);
            }
        });
    }
}
