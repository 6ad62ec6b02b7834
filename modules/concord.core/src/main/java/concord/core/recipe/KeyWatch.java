package concord.core.recipe;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import concord.core.Change;
import concord.core.ConcordException;
import concord.core.Consistency;
import concord.core.Key;
import concord.core.Store;
import concord.core.Watch;
import concord.core.Watcher;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/// Ends a holder's lease when its key is gone: deleted, revoked with the lease, or missing from a
/// restored backup.
///
/// The watch only makes that quick. It can be silent on a member that is cut off, so each renewal
/// also looks for the key.
final class KeyWatch {

    /// Most locks are released sooner than this, and cost no watch.
    private static final long FIRST_NANOS = MILLISECONDS.toNanos(50);

    private static final long RETRY_NANOS = SECONDS.toNanos(1);

    /// Each watch takes a thread, and a stream of the connection that the renewals need too.
    private static final Semaphore WATCHES = new Semaphore(256);

    private final Store store;
    private final Key key;
    private final KeptLease lease;
    private volatile @Nullable Watcher current;

    private KeyWatch(Store store, Key key, KeptLease lease) {
        this.store = store;
        this.key = key;
        this.lease = lease;
    }

    /// Watches the key for as long as the lease is held.
    static void start(Store store, Key key, KeptLease lease) {
        var watch = new KeyWatch(store, key, lease);
        lease.require(watch::exists);
        Future<?> first = Background.after(FIRST_NANOS, watch::run);
        lease.onEnd(() -> {
            first.cancel(false);
            watch.stop();
        });
    }

    private boolean exists(Store view) {
        return view.reading(Consistency.STRONG).get(key).isPresent();
    }

    private void run() {
        long pause = RETRY_NANOS;
        if (lease.isHeld() && WATCHES.tryAcquire()) {
            try {
                awaitRemoval();
                lease.lose();
            } catch (ConcordException.Compacted e) {
                pause = FIRST_NANOS; // as after a restore, which the key may have survived
            } catch (ConcordException e) {
                // the lease may outlast the outage
            } finally {
                WATCHES.release();
            }
        }
        if (lease.isHeld()) {
            var unused = Background.after(pause, this::run);
        }
    }

    private void awaitRemoval() {
        try (Watcher watcher =
                store.watch(Watch.key(key).only(Change.Type.DELETE, Change.Type.EXPIRE))) {
            current = watcher;
            if (lease.isHeld() && exists(store)) {
                watcher.next();
            }
        }
    }

    private void stop() {
        Watcher watcher = current;
        if (watcher != null) {
            watcher.close();
        }
    }
}
