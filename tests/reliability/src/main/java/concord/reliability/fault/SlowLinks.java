package concord.reliability.fault;

import com.fasterxml.jackson.databind.JsonNode;
import concord.reliability.client.Connection;
import concord.reliability.client.Waiting;
import concord.reliability.world.Machine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Throttles links to a few megabytes per second and writes a value that takes seconds to
/// replicate. The write must succeed, and all members must keep serving.
final class SlowLinks {

    private static final String KEY = "faults/large";
    private static final int KILOBYTES_PER_SECOND = 4_000;
    private static final int DELAY_FROM_MILLIS = 20;
    private static final int DELAY_TO_MILLIS = 150;
    private static final int BYTES_FROM = 10_000_000;
    private static final int BYTES_TO = 15_000_000;

    /// Several times the expected duration.
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final Scene scene;

    SlowLinks(Scene scene) {
        this.scene = scene;
    }

    Optional<Runnable> run(int variant) {
        List<Machine> machines = scene.world().machines();
        int delay = scene.random().nextInt(DELAY_FROM_MILLIS, DELAY_TO_MILLIS);
        int bytes = scene.random().nextInt(BYTES_FROM, BYTES_TO);
        Machine through = machines.get(variant % machines.size());
        // The previous scenario may have restarted the member.
        if (!Waiting.until(() -> scene.probe().serves(through), LIMIT)) {
            return Optional.empty();
        }
        machines.forEach(
                it -> scene.world().network().slow(it.number(), KILOBYTES_PER_SECOND, delay));
        String what =
                "a value of %d bytes through %s over links of %d KB/s with queues of %d ms"
                        .formatted(bytes, through.name(), KILOBYTES_PER_SECOND, delay);
        long start = System.nanoTime();
        JsonNode answer = scene.probe().fill(through, KEY, bytes, LIMIT);
        long millis = (System.nanoTime() - start) / 1_000_000;
        if (Connection.isOk(answer)) {
            scene.journal().event("%s was written in %d ms".formatted(what, millis));
            scene.requireAllHealthy("while links are slow");
        } else {
            scene.journal()
                    .anomaly("%s is not written in %d ms: %s".formatted(what, millis, answer));
        }
        return Optional.of(
                () -> machines.forEach(it -> scene.world().network().unthrottle(it.number())));
    }
}
