package concord.bench;

import concord.core.Concord;
import concord.core.Key;
import concord.core.Settings;
import concord.core.Value;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Measures how long a member takes to open its data: `Restart STEP DIRECTORY KEYS`.
/// `tests/bench/run restart` runs each step in a new JVM.
final class Restart {
    private static final byte[] VALUE = new byte[100];
    private static final String NEVER = "1024GiB";

    private Restart() {}

    public static void main(String[] arguments) {
        Path directory = Path.of(arguments[1]);
        int keys = Integer.parseInt(arguments[2]);
        switch (arguments[0]) {
            case "fill" -> fill(directory, keys);
            case "replay" -> open(directory, "log", keys);
            case "snapshot" -> snapshot(directory);
            case "load" -> open(directory, "snapshot", keys);
            default -> throw new IllegalArgumentException(arguments[0]);
        }
    }

    private static Concord concord(Path directory) {
        return Concord.open(
                Settings.parse(
                        Map.of("data.dir", directory.toString(), "snapshot.log-bytes", NEVER)));
    }

    /// Writes all keys and exits without closing, which leaves only the log.
    private static void fill(Path directory, int keys) {
        put(concord(directory), keys);
        Runtime.getRuntime().halt(0);
    }

    private static void put(Concord concord, int keys) {
        var async = concord.store().timeout(Duration.ofMinutes(5)).async();
        CompletableFuture<?> last = CompletableFuture.completedFuture(null);
        for (int i = 0; i < keys; i++) {
            last = async.put(key(i), Value.raw(VALUE));
        }
        last.join();
    }

    private static Key key(int number) {
        return Key.of("key-%012d".formatted(number));
    }

    private static void open(Path directory, String what, int expected) {
        long start = System.nanoTime();
        Concord concord = concord(directory);
        long opened = System.nanoTime();
        long keys = concord.status().keys();
        System.out.printf("from=%s keys=%d open_ms=%d%n", what, keys, (opened - start) / 1_000_000);
        Runtime.getRuntime().halt(keys == expected ? 0 : 1);
    }

    /// A clean close writes a snapshot.
    private static void snapshot(Path directory) {
        concord(directory).close();
    }
}
