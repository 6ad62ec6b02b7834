package concord.core.recipe;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import concord.core.Change;
import concord.core.Changes;
import concord.core.Consistency;
import concord.core.Key;
import concord.core.Page;
import concord.core.Range;
import concord.core.Store;
import concord.core.Watch;
import concord.core.Watcher;
import concord.core.hold.Backoff;
import concord.core.hold.Mirror;
import java.util.concurrent.Future;

/// Ends a holder's lease when its key is gone: deleted, revoked with the lease, or missing from a
/// restored backup.
///
/// The mirror of the key reports the removal at once. But a watch can be silent, or wait for a
/// thread of its [Lane], so each renewal of the lease also reads the key.
final class KeyWatch extends Mirror<Store> {

    /// The delay before the watch is opened. Most locks are released sooner, and cost no watch.
    private static final long FIRST_NANOS = MILLISECONDS.toNanos(50);

    private final Store store;
    private final Lane lane;
    private final Key key;
    private final KeptLease lease;
    private final Backoff backoff = new Backoff();
    private final Runnable task = this::run;

    private KeyWatch(RecipeStore store, Key key, long created, KeptLease lease) {
        super(store.background()::nanoTime);
        this.store = store.view();
        this.lane = store.runtime().keyWatches;
        this.key = key;
        this.lease = lease;
        startAfter(created);
    }

    /// Watches the key for as long as the lease is held.
    ///
    /// @param created the revision that created it
    static void start(RecipeStore store, Key key, long created, KeptLease lease) {
        var watch = new KeyWatch(store, key, created, lease);
        lease.require(view -> view.reading(Consistency.STRONG).get(key).isPresent());
        Future<?> first = watch.lane.after(FIRST_NANOS, watch.task);
        lease.onEnd(() -> {
            first.cancel(false);
            watch.lane.withdraw(watch.task);
            watch.close();
        });
    }

    private void run() {
        try {
            while (lease.isHeld()) {
                step(store, RECHECK);
            }
        } catch (Throwable e) {
            if (lease.isHeld()) { // the lease may outlast the outage
                var _ = lane.after(backoff.nextNanos(), task);
            }
        }
    }

    @Override
    protected long read(Store source) {
        Page page = source.reading(Consistency.STRONG).list(Range.closed(key, key).withoutValues());
        if (page.entries().isEmpty()) {
            lease.lose();
        }
        return page.revision();
    }

    @Override
    protected Watcher watch(Store source, long from) {
        return source.watch(Watch.key(key).only(Change.Type.DELETE, Change.Type.EXPIRE).from(from));
    }

    @Override
    protected void apply(Changes removal) {
        lease.lose();
    }

    /// The renewals do that.
    @Override
    protected boolean confirm(Store source) {
        return true;
    }
}
