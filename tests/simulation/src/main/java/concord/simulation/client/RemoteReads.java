package concord.simulation.client;

import concord.core.Change;
import concord.core.Page;
import concord.core.Range;
import concord.core.Store;
import concord.core.Watch;
import concord.core.Watcher;
import concord.simulation.Dice;
import concord.simulation.check.Effect;
import concord.simulation.check.Replay;
import concord.simulation.check.Watches;

/// Reads and watches through the Java client, and compares each answer with the model's.
final class RemoteReads {

    private final RemoteApplication app;
    private final Dice dice;
    private final Store store;

    RemoteReads(RemoteApplication app) {
        this.app = app;
        this.dice = app.dice;
        this.store = app.client.store();
    }

    void read() {
        Replay replay = app.era.replay;
        Range range = dice.oneIn(2) ? Range.prefix(Effect.KEYS) : Names.range(dice);
        long first = replay.index();
        Page page = store.list(range);
        replay.require(
                "a remote read of " + range,
                first,
                replay.index(),
                page,
                it -> it.keys().page(range));
    }

    /// Most filters leave revisions out, so that the client cannot count on the next one.
    void watch() {
        Watch watch =
                switch (dice.below(5)) {
                    case 0 -> Watch.all();
                    case 1 -> Watch.all().only(Change.Type.PUT);
                    case 2 -> Watch.prefix(Effect.KEYS);
                    case 3 -> Watch.all().pattern(".*/[a-z]");
                    default -> Watch.prefix(RemoteWrites.WIDE);
                };
        Watches watches = app.era.watches;
        try (Watcher watcher = store.watch(watch)) {
            watches.begins(watcher, watch, watcher.passed() + 1);
            while (app.threads.goesOn() && !dice.oneIn(50)) {
                watcher.poll(app.threads.patience(dice.oneOf(50, 2_000, 2_000)))
                        .ifPresent(it -> watches.delivers(watcher, it));
                watches.passes(watcher, watcher.passed());
                Application.sleep(dice.oneIn(10) ? dice.below(1_000) : 1);
            }
        }
    }
}
