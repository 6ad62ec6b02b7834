package concord.shedlock;

import concord.core.Condition;
import concord.core.Delete;
import concord.core.Key;
import concord.core.Put;
import concord.core.Store;
import concord.core.Value;
import concord.core.Written;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;

/// A ShedLock provider that stores one key with a TTL per scheduled task, under `shedlock/`.
public final class ConcordLockProvider implements LockProvider {

    private final Store store;

    /// Creates a provider whose locks are shared by all users of the store.
    public ConcordLockProvider(Store store) {
        this.store = store;
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        return lock(configuration, Condition.ABSENT);
    }

    private Optional<SimpleLock> lock(LockConfiguration configuration, Condition condition) {
        Key key = Key.of("shedlock/" + configuration.getName());
        Written written =
                store.put(
                        Put.of(key, Value.of(Instant.now().toString()))
                                .ttl(configuration.getLockAtMostFor())
                                .when(condition));
        return written.done()
                ? Optional.of(new Held(configuration, key, written.revision()))
                : Optional.empty();
    }

    private final class Held extends AbstractSimpleLock {

        private final Key key;
        private final long revision;

        /// The minimum hold time counts from here, since the write may have waited for a leader.
        private final long acquiredNanos = System.nanoTime();

        Held(LockConfiguration configuration, Key key, long revision) {
            super(configuration);
            this.key = key;
            this.revision = revision;
        }

        /// Releases the lock now, or when its minimum hold time ends. An expired lock is left
        /// alone, because it may have a new owner.
        @Override
        protected void doUnlock() {
            Condition own = Condition.modRevision(revision);
            Duration left =
                    lockConfiguration
                            .getLockAtLeastFor()
                            .minusNanos(System.nanoTime() - acquiredNanos);
            var unused =
                    left.isPositive()
                            ? store.put(Put.of(key, Value.of("done")).ttl(left).when(own))
                            : store.delete(Delete.of(key).when(own));
        }

        @Override
        protected Optional<SimpleLock> doExtend(LockConfiguration longer) {
            return lock(longer, Condition.modRevision(revision));
        }
    }
}
