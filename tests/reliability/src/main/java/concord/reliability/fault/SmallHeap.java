package concord.reliability.fault;

import com.fasterxml.jackson.databind.JsonNode;
import concord.reliability.client.Connection;
import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.Optional;

/// Halves one member's heap and writes more data than fits. Writes must be rejected before any
/// member crashes, deletes must work, and writes must then resume.
final class SmallHeap {

    private static final String PREFIX = "faults/fill/";
    private static final int HEAP_MEGABYTES = 256;
    private static final int KEYS = 100;
    private static final int BYTES = 10_000;
    private static final int MOST_BULKS = 220;
    private static final int REFUSALS = 5;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Scene scene;

    SmallHeap(Scene scene) {
        this.scene = scene;
    }

    Optional<Runnable> run(Machine target) {
        target.restart(target.usual().heapMegabytes(HEAP_MEGABYTES));
        boolean fine = scene.requireHealthy(target, "with a heap of " + HEAP_MEGABYTES + " MB");
        Machine through = scene.next(target);
        int written = 0;
        int refused = 0;
        String last = "nothing";
        while (target.isRunning() && refused < REFUSALS && written < MOST_BULKS) {
            JsonNode answer = scene.probe().fill(through, PREFIX + written + "/", KEYS, BYTES);
            if (Connection.isOk(answer)) {
                written++;
            } else {
                refused++;
                last = answer.toString();
            }
        }
        scene.journal()
                .event(
                        "%d MB written, then refused: %s"
                                .formatted((long) written * KEYS * BYTES / 1_000_000, last));
        for (Machine machine : scene.world().machines()) {
            if (machine.endedByItself()) {
                fine = false;
                scene.journal()
                        .anomaly(
                                "%s crashed while the store was filled%n%s"
                                        .formatted(machine.name(), machine.lastLines()));
                machine.mayEnd();
            }
        }
        if (fine && !Waiting.until(() -> scene.probe().clear(through, PREFIX), LIMIT)) {
            scene.journal().anomaly("nothing can be deleted from a full store");
        }
        if (fine) {
            scene.requireHealthy(target, "after the excess data was deleted");
        }
        return Optional.of(() -> {
            target.restart(target.usual());
            scene.opens(target);
            Waiting.until(() -> scene.probe().clear(through, PREFIX), LIMIT);
        });
    }
}
