package concord.reliability.fault;

import concord.reliability.client.Connection;
import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.Optional;

/// Kills a member between two renames while it writes a snapshot, or receives one as a new member.
/// It must restart with its state intact.
final class InterruptedRenames {

    private static final String KEY = "faults/snapshots";
    private static final int MOST_RENAMES = 2;
    private static final Duration DEATH = Duration.ofSeconds(90);

    private final Scene scene;

    InterruptedRenames(Scene scene) {
        this.scene = scene;
    }

    Optional<Runnable> run(Machine target, int variant) {
        boolean receives = variant % 2 == 0 && !scene.isAlone();
        int renames = 1 + variant / 2 % MOST_RENAMES;
        Roster roster = scene.rosterFor(target);
        scene.causeSnapshots(KEY);
        if (receives) {
            roster.remove(target);
            roster.startEmpty(target);
            target.dieAfterRenames(renames);
            Thread.startVirtualThread(() ->
                    Waiting.until(
                            () -> Connection.isOk(roster.askToAdd(target)) || !target.isRunning(),
                            DEATH));
        } else {
            target.dieAfterRenames(renames);
            scene.causeSnapshots(KEY);
        }
        boolean died = Waiting.until(() -> !target.isRunning(), DEATH);
        target.dieAfterRenames(0);
        if (died) {
            scene.journal()
                    .event(
                            "%s died after rename %d of a snapshot that it %s"
                                    .formatted(
                                            target.name(),
                                            renames,
                                            receives ? "received" : "wrote"));
            target.start();
        }
        if (receives) {
            roster.add(target);
        }
        if (!died) {
            return Optional.empty();
        }
        boolean healthy = scene.requireHealthy(target, "after it died between two renames");
        return Optional.of(() -> {
            if (!healthy && !scene.isAlone()) {
                scene.rejoin(target);
            }
        });
    }
}
