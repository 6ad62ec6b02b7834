package concord.core.hold;

import concord.core.Condition;
import concord.core.Consistency;
import concord.core.Delete;
import concord.core.Entry;
import concord.core.Key;
import concord.core.Store;
import concord.core.log.QueuedLogger;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;

/// Deals with the keys in wait queues that have no lease or TTL, and so never expire. Such a key
/// still blocks the waiters behind it: it may belong to a living holder.
public final class UnleasedKeys {

    private static final System.Logger LOG = QueuedLogger.named("concord");

    /// Keeps the waiters behind one key from logging it at each of their reads.
    private final AtomicReference<Key> lastReported = new AtomicReference<>();

    /// Deletes the key if it is abandoned. A plain put over a recipe's key detaches the key from
    /// its lease, but the key's name still has the lease's id. Once that lease has ended, the key
    /// has no holder. A key that never belonged to a recipe is logged instead.
    ///
    /// @return whether it was deleted
    boolean deleteIfAbandoned(Store store, Entry unleased) {
        Key key = unleased.key();
        OptionalLong lease = Layout.leaseIn(key);
        if (unleased.version() > 1 && lease.isPresent()) {
            Condition unchanged = Condition.modRevision(unleased.modRevision());
            return store.reading(Consistency.STRONG).leases().get(lease.getAsLong()).isEmpty()
                    && store.delete(Delete.of(key).when(unchanged)).existed();
        }
        if (!key.equals(lastReported.getAndSet(key))) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The key '"
                            + key
                            + "' has no lease, so it blocks the waiters behind it for as long as it"
                            + " exists. Delete it, unless it belongs to a holder.");
        }
        return false;
    }
}
