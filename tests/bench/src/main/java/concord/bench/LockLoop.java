package concord.bench;

import concord.core.Concord;
import concord.core.Settings;
import concord.core.recipe.Lock;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// An application with an embedded member, one of the three that `tests/bench/light embedded`
/// starts: `LockLoop TURN SETTING=VALUE…`.
///
/// It idles until 25 s after its start. Then each application in turn takes and releases one lock
/// for 5 s.
final class LockLoop {
    private static final Duration SETTLE = Duration.ofSeconds(15);
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final Duration TURN = Duration.ofSeconds(5);
    private static final int TURNS = 3;

    private LockLoop() {}

    public static void main(String[] arguments) throws InterruptedException {
        Instant start = Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime());
        Instant turns = start.plus(SETTLE).plus(IDLE);
        Map<String, String> settings = new HashMap<>();
        for (int i = 1; i < arguments.length; i++) {
            String[] pair = arguments[i].split("=", 2);
            settings.put(pair[0], pair[1]);
        }
        try (Concord concord = Concord.open(Settings.parse(settings))) {
            sleepUntil(start.plus(SETTLE));
            Duration before = cpu();
            sleepUntil(turns);
            double idle = 100.0 * cpu().minus(before).toNanos() / IDLE.toNanos();

            sleepUntil(turns.plus(TURN.multipliedBy(Integer.parseInt(arguments[0]))));
            Lock lock = new Lock(concord.store(), "job", Duration.ofSeconds(30));
            int taken = 0;
            for (Instant end = Instant.now().plus(TURN); Instant.now().isBefore(end); taken++) {
                lock.acquire(Duration.ofMinutes(1)).orElseThrow().close();
            }
            sleepUntil(turns.plus(TURN.multipliedBy(TURNS)).plusSeconds(1));
            System.out.printf("percent=%.1f rate=%d%n", idle, taken / TURN.toSeconds());
        }
    }

    private static Duration cpu() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private static void sleepUntil(Instant time) throws InterruptedException {
        Thread.sleep(Duration.between(Instant.now(), time));
    }
}
