package concord.core.recipe;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.Store;
import concord.core.facade.LeasesFacade;
import concord.core.facade.StoreFacade;
import concord.core.hold.Background;
import concord.core.hold.UnleasedKeys;
import concord.core.request.Handler;
import concord.core.request.QueueServer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// All that the recipes of one store share in this process: wait queues, background work, combined
/// updates and observers.
///
/// The handler of a member or a client owns the runtime, so all views of that store have the same
/// one, whatever their timeout, consistency or token.
final class RecipeRuntime {

    private static final ForeignStores FOREIGN = new ForeignStores();

    /// Identifies the threads that may share one copy of a queue. One of them reads for all, so
    /// they must have the same rights.
    ///
    /// @param rights the handler that checks their token; null for a foreign store
    private record QueueId(@Nullable Handler rights, String prefix) {}

    /// Renews leases.
    final Lane renewals;

    /// Retries the revocations that have failed.
    final Lane revocations;

    /// Asks the store whether a lease has outlasted a jump of the wall clock.
    final Lane confirmations;

    /// Puts the keys of registrations again.
    final Lane registrations;

    /// Watches the keys of holders. Each watch also takes a stream of a client's connection.
    final Lane keyWatches;

    final Updates<Long, OptionalLong> additions;
    final Updates<RateLimiter, Duration> admissions;

    final LockMonitor monitor;

    final Background background;

    private final UnleasedKeys unleasedKeys = new UnleasedKeys();

    /// The queues in which a thread of this process waits.
    @GuardedBy("this")
    private final Map<QueueId, Waiters> queues = new HashMap<>();

    RecipeRuntime(Background background) {
        this.background = background;
        monitor = new LockMonitor(background);
        renewals = new Lane(64, background);
        revocations = new Lane(16, background);
        confirmations = new Lane(8, background);
        registrations = new Lane(16, background);
        keyWatches = new Lane(256, background);
        Lane updates = new Lane(64, background); // sends those of counters and rate limiters
        additions = new Updates<>(Counter::addAll, updates);
        admissions = new Updates<>(RateLimiter::admit, updates);
    }

    /// Finds out what a store can do, and with it its runtime. No other class asks for its type.
    static RecipeStore of(Store store) {
        if (!(store instanceof StoreFacade own)) {
            return new ForeignStore(store, FOREIGN, LeasesFacade.handlerBehind(store));
        }
        Handler handler = own.handler();
        Background background = Background.of(handler);
        RecipeRuntime runtime =
                handler.attachments().get(RecipeRuntime.class, () -> new RecipeRuntime(background));
        return new OwnStore(own, runtime, handler instanceof QueueServer server ? server : null);
    }

    /// Counts the calling thread among the waiters of a queue, until it gives up its slot.
    synchronized Waiters joinWaiters(RecipeStore store, String prefix) {
        var id = new QueueId(store.rights(), prefix);
        Waiters waiters = queues.get(id);
        if (waiters == null) {
            waiters = new Waiters(store, prefix, unleasedKeys, () -> leaveWaiters(id));
            queues.put(id, waiters);
        }
        waiters.addThreads(1);
        return waiters;
    }

    /// @return whether the thread was the last one, so that no other can reach these waiters
    private synchronized boolean leaveWaiters(QueueId id) {
        return queues.computeIfPresent(id, (same, it) -> it.addThreads(-1) == 0 ? null : it)
                == null;
    }
}
