package concord.reliability.fault;

import com.fasterxml.jackson.databind.JsonNode;
import concord.reliability.client.Connection;
import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.Optional;

/// Raises one member's value size limit, as in a rolling change, and writes a value that only it
/// allows. The write may succeed or fail, but all members must keep serving.
final class OtherLimit {

    private static final String KEY = "faults/larger";
    private static final String RAISED = "--limits-value-max-bytes=32MiB";

    /// Sizes above the others' 16 MiB entry limit, and above their message limit.
    private static final int[] BYTES = {18_900_000, 24_000_000};

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final Scene scene;

    OtherLimit(Scene scene) {
        this.scene = scene;
    }

    Optional<Runnable> run(Machine target, int variant) {
        target.restart(target.usual().with(RAISED));
        boolean fine = scene.requireHealthy(target, "with a larger limit");
        if (variant % 2 == 0) {
            scene.probe().transfer(target);
        }
        int bytes = BYTES[variant / 2 % BYTES.length];
        scene.world().machines().forEach(Machine::mayEnd);
        JsonNode answer = scene.probe().fill(target, KEY, bytes, LIMIT);
        String what = "%d bytes through %s, which alone allows it".formatted(bytes, target.name());
        scene.journal()
                .event(
                        "%s: %s"
                                .formatted(
                                        what,
                                        Connection.isOk(answer)
                                                ? "written"
                                                : answer.path("code").asText("no answer")));
        boolean healthy = fine && scene.requireAllHealthy("after " + what);
        return Optional.of(() -> {
            target.restart(target.usual());
            if (!healthy) {
                scene.world().machines().forEach(Machine::kill);
                scene.world().machines().forEach(Machine::start);
            }
        });
    }
}
