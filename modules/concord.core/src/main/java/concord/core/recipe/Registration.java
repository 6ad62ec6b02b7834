package concord.core.recipe;

import static java.lang.System.Logger.Level.DEBUG;
import static java.lang.System.Logger.Level.WARNING;

import concord.core.ConcordException;
import concord.core.Condition;
import concord.core.Key;
import concord.core.Put;
import concord.core.Store;
import concord.core.Value;
import concord.core.WriteOutcome;
import concord.core.hold.Backoff;
import concord.core.log.QueuedLogger;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A key that exists for as long as this process runs, from [Store#register]. It expires within the
/// TTL after the process dies, and is put again after an outage or a deletion.
///
/// ```java
/// Registration me = store.register("services/orders/1", "10.0.0.1:80", Duration.ofSeconds(10));
/// // When the application stops, and before the store is closed:
/// me.close();
/// ```
///
/// It is thread-safe. If another writer replaces the key, its value stays until the key is gone.
///
/// @since 0.8.0
public final class Registration implements AutoCloseable {

    private static final System.Logger LOG = QueuedLogger.named("concord");
    private static final int FIRST_ATTEMPTS = 3;

    private final RecipeStore store;
    private final Put put;
    private final Duration ttl;

    /// One thread at a time uses it: first the constructor's, and then that of each attempt.
    private final Backoff backoff = new Backoff();

    /// The last lease with which the key was put, which may have ended.
    private volatile @Nullable KeptLease lease;

    private volatile @Nullable String problem;
    private volatile boolean isClosed;

    /// Puts the key, and replaces any earlier value. If the store does not answer, the call returns
    /// after the store's timeout, and the key is put later.
    ///
    /// @param value a [Value], or an object for [Value#of]
    /// @throws ConcordException if the store refuses that put
    public Registration(Store store, String key, Object value, Duration ttl) {
        this.store = RecipeRuntime.of(store);
        this.put = Put.of(Key.of(key), Value.of(value));
        this.ttl = ttl;
        for (int attempt = 0; attempt < FIRST_ATTEMPTS; attempt++) {
            try {
                register();
                return;
            } catch (ConcordException.NotFound e) {
                // the lease has ended before the put, since the store is slow or this process
                // paused
            } catch (ConcordException e) {
                if (!this.store.isRetryable(e) || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                retry(e.getMessage());
                return;
            }
        }
        throw new ConcordException.Unavailable(
                        "the key '%s' was not registered: %d leases in a row ended before its put; choose a longer TTL"
                                .formatted(put.key(), FIRST_ATTEMPTS))
                .withOutcome(WriteOutcome.NOT_APPLIED);
    }

    /// Returns why the key may be missing from the store. It is put again by itself.
    ///
    /// @since 0.9.0
    public Optional<String> problem() {
        return Optional.ofNullable(problem);
    }

    /// Only the first put replaces a value. The lease is lost when the key is gone.
    private void register() {
        Put write = lease == null ? put : put.when(Condition.ABSENT);
        KeptLease granted = KeptLease.grant(store, store.view(), ttl);
        try {
            long revision = store.view().put(write.lease(granted.id())).revision();
            KeyWatch.start(store, put.key(), revision, granted);
        } catch (Throwable e) {
            granted.close(Deadline.LEAVE, () -> {});
            throw e;
        }
        lease = granted;
        problem = null;
        backoff.reset();
        granted.onLostInline(() -> retry("it was deleted, or has expired"));
        if (isClosed) {
            granted.close();
        }
    }

    /// The pause also limits the writes against something that keeps deleting the key.
    private void retry(@Nullable String why) {
        try {
            String words =
                    "The key '%s' is missing, and is put again: %s".formatted(put.key(), why);
            LOG.log(words.equals(problem) || isClosed ? DEBUG : WARNING, words);
            problem = words;
        } finally {
            var _ = store.runtime().registrations.after(backoff.nextNanos(), this::repair);
        }
    }

    private void repair() {
        try {
            if (!isClosed && !store.hasEnded()) {
                register();
            }
        } catch (Throwable e) {
            retry(e instanceof ConcordException ? e.getMessage() : e.getClass().getName());
        }
    }

    /// Deletes the key, unless another writer has replaced it. It never throws: if the store is
    /// unreachable, the key goes when it answers again or the TTL ends.
    @Override
    public void close() {
        isClosed = true;
        Optional.ofNullable(lease).ifPresent(KeptLease::close);
    }
}
