package concord.reliability.application;

import static concord.reliability.application.Times.PATIENCE;

import concord.core.Change;
import concord.core.ConcordException;
import concord.core.Entry;
import concord.core.Store;
import concord.core.Watch;
import concord.core.WatchedMap;
import concord.core.Watcher;
import concord.core.recipe.ConfigValues;
import concord.core.recipe.LiveConfig;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The works of an [Application] that follow a [Feed].
final class Watches {

    private final Workers workers;
    private final Shared shared;

    Watches(Workers workers, Shared shared) {
        this.workers = workers;
        this.shared = shared;
    }

    /// @param lone connects a client that nothing else uses
    void start(Store store, Supplier<Store> lone) {
        copy(store);
        watch("watch", store, shared.busy);
        watch("lone watch", lone.get(), shared.busy);
        watch("lone quiet watch", lone.get(), shared.quiet);
    }

    private void copy(Store store) {
        String prefix = shared.busy.prefix();
        Function<ConfigValues, String> number = it -> it.properties().getOrDefault(Feed.NAME, "0");
        LiveConfig<String> config =
                patiently(() -> LiveConfig.follow(store, number, List.of(prefix)));
        workers.onStop(config::close);
        follow("live config", shared.busy, () -> Long.parseLong(config.get()));

        WatchedMap<String> map = patiently(store.map(prefix, String.class)::watched);
        workers.onStop(map::close);
        follow("watched map", shared.busy, () -> Long.parseLong(map.get(Feed.NAME).orElse("0")));
    }

    /// Each put raises the key's version by one, which shows a gap, a duplicate or a wrong order.
    private void watch(String work, Store store, Feed feed) {
        Watcher watcher = patiently(() -> store.watch(Watch.prefix(feed.prefix())));
        workers.onStop(watcher::close);
        AtomicLong version = new AtomicLong();
        AtomicLong shown = new AtomicLong(feed.newest());
        workers.start(
                work,
                () -> {
                    for (Change change : watcher.next().changes()) {
                        Entry entry = change.entry().orElseThrow();
                        long last = version.getAndSet(entry.version());
                        workers.require(
                                last == 0 || entry.version() == last + 1,
                                "%s shows version %d after %d"
                                        .formatted(work, entry.version(), last));
                        shown.accumulateAndGet(
                                Long.parseLong(entry.value().as(String.class)), Math::max);
                    }
                });
        follow(work, feed, shown::get);
    }

    /// A step begins when the feed has a new number, and succeeds when that or a later one shows.
    private void follow(String work, Feed feed, LongSupplier shown) {
        AtomicLong due = new AtomicLong(feed.newest());
        workers.repeat(
                work,
                () -> {
                    Workers.await(() -> feed.newest() > due.get());
                    due.set(feed.newest());
                },
                () -> shown.getAsLong() >= due.get());
    }

    /// Makes a call of the start, which cold JVMs on a busy machine may not finish in time.
    private static <T> T patiently(Supplier<T> call) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (true) {
            try {
                return call.get();
            } catch (ConcordException.Unavailable | ConcordException.Timeout e) {
                if (System.nanoTime() - end > 0) {
                    throw e;
                }
            }
        }
    }
}
