package concord.reliability.fault;

import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.Optional;

/// Fails a sync as Linux does: the bytes stay readable in the page cache, but count as clean, so no
/// later sync writes them. The member is restarted as its error message advises, takes more writes,
/// and then loses power. Its log must have no hole.
final class FailedWriteBack {

    private static final String KEY = "faults/write-back";
    private static final int SEVERAL_PAGES = 27_000;
    private static final Duration SHORTLY = Duration.ofSeconds(1);

    private final Scene scene;

    FailedWriteBack(Scene scene) {
        this.scene = scene;
    }

    Optional<Runnable> run(Machine target) {
        target.failingWriteBack();
        boolean failed =
                Waiting.until(
                        () -> {
                            scene.probe().fill(target, KEY, SEVERAL_PAGES, SHORTLY);
                            return target.hasFailedWriteBack();
                        },
                        scene.patience());
        target.kill();
        target.failingDisk(false, false);
        target.start();
        if (!failed) {
            return Optional.empty();
        }
        scene.journal().event("a write-back of " + target.name() + " failed");
        boolean healthy =
                scene.requireHealthy(target, "after a failed write-back")
                        && survivesPowerLoss(target);
        return Optional.of(() -> {
            if (!healthy && !scene.isAlone()) {
                scene.rejoin(target);
            }
        });
    }

    private boolean survivesPowerLoss(Machine target) {
        target.kill();
        long lost = target.losePower(false, scene.random());
        scene.journal().event("power loss of %s, %d bytes".formatted(target.name(), lost));
        target.start();
        return scene.requireHealthy(target, "after a failed write-back and a power loss");
    }
}
