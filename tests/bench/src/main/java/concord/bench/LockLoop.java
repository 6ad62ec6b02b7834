package concord.bench;

import concord.core.Concord;
import concord.core.Settings;
import concord.core.recipe.Lock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// An application with an embedded member, for `tests/bench/light embedded`: `LockLoop
/// SETTING=VALUE…`.
final class LockLoop {

    private LockLoop() {}

    public static void main(String[] arguments) throws Exception {
        Map<String, String> settings = new HashMap<>();
        for (String argument : arguments) {
            String[] pair = argument.split("=", 2);
            settings.put(pair[0], pair[1]);
        }
        try (Concord concord = Concord.open(Settings.parse(settings))) {
            Lock lock = new Lock(concord.store(), "job", LockTurns.TTL);
            LockTurns.run(() -> lock.acquire(Duration.ofMinutes(1)).orElseThrow());
        }
    }
}
