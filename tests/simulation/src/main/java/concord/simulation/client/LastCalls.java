package concord.simulation.client;

import concord.core.Change;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Lifetime;
import concord.core.Store;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.recipe.Lock;
import concord.testkit.HistoryClient;
import java.time.Duration;
import java.util.stream.IntStream;

/// The calls that every member must serve after the faults.
public record LastCalls(Application app) {

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /// The last reads of all registers show a write that was lost.
    ///
    /// @return what does not work, or nothing
    /// @throws ConcordException if a call fails
    public String problem() {
        if (!app.running().isEmpty()) {
            return "has threads that do not end: " + app.running();
        }
        Store store = app.member.store().reading(Consistency.STRONG);
        String key = "last/" + app.workload.newName();
        try (Watcher watcher = store.watch(Watch.key(key).only(Change.Type.EXPIRE))) {
            store.put(key, true, Lifetime.ttl(Duration.ofMillis(10)));
            if (watcher.poll(PATIENCE).isEmpty()) {
                return "does not tell of an expired key";
            }
        }
        HistoryClient client = app.era.clients.newClient(store);
        IntStream.range(0, Reads.REGISTERS).forEach(it -> client.get(app.era.prefix + it));
        try (Lock.Held held = new Lock(store, "last", PATIENCE).acquire(PATIENCE).orElse(null)) {
            return held == null ? "grants no lock" : "";
        }
    }
}
