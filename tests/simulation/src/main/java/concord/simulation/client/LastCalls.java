package concord.simulation.client;

import concord.core.Change;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Lifetime;
import concord.core.Store;
import concord.core.Value;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.recipe.Lock;
import concord.core.recipe.Semaphore;
import concord.testkit.HistoryClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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
        store.put(key, false);
        HistoryClient client = app.era.clients.newClient(store);
        IntStream.range(0, Reads.REGISTERS).forEach(it -> client.get(app.era.prefix + it));
        long began = Application.now();
        burst(store, key);
        String problem =
                !expires(store, key)
                        ? "does not tell of an expired key"
                        : !locks(store) ? "grants no lock" : "";
        if (!problem.isEmpty() && app.stalls.isWellSince(began)) {
            app.timeline.fail("a member that is well " + problem);
        }
        return problem;
    }

    /// Calls that overlap, and then none that could wake a forgotten one.
    private void burst(Store store, String key) {
        List<CompletableFuture<?>> calls = new ArrayList<>();
        for (int i = app.dice.below(8); i >= 0; i--) {
            calls.add(
                    app.dice.oneIn(2)
                            ? store.async().get(key)
                            : store.async().put(key, Value.of(i)));
            Application.sleep(app.dice.below(3));
        }
        calls.forEach(it -> it.exceptionally(_ -> null).join());
    }

    private static boolean expires(Store store, String key) {
        try (Watcher watcher = store.watch(Watch.key(key).only(Change.Type.EXPIRE))) {
            store.put(key, true, Lifetime.ttl(Duration.ofMillis(10)));
            return watcher.poll(PATIENCE).isPresent();
        }
    }

    /// All members come at about the same time, and so wait for each other.
    private boolean locks(Store store) {
        Optional<Runnable> release =
                app.workload.recipes.contains(Recipes.Kind.SEMAPHORE)
                        ? new Semaphore(store, "last", 2, PATIENCE)
                                .acquire(PATIENCE)
                                .map(it -> it::close)
                        : new Lock(store, "last", PATIENCE).acquire(PATIENCE).map(it -> it::close);
        Application.sleep(30);
        release.ifPresent(Runnable::run);
        return release.isPresent();
    }
}
