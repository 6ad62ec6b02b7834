package concord.core;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The asynchronous store, for pipelining. Writes from one thread take effect in call order.
///
/// ```java
/// List<CompletableFuture<Written>> writes = new ArrayList<>();
/// for (int i = 0; i < 1000; i++) {
///     writes.add(store.async().put("orders/" + i, Value.of(i)));
/// }
/// writes.forEach(CompletableFuture::join);
/// ```
///
/// It is thread-safe. The future of a failed call completes with a [ConcordException].
///
/// A callback may block, call the store and wait, or close it. Futures complete in order on a
/// thread that does nothing else. Once a callback has kept that thread waiting for about 20 ms, or
/// busy for half a second, later futures complete on virtual threads, in any order.
///
/// When the write queue is full, or 8192 callbacks have not returned, a call either blocks for at
/// most the store's timeout or fails with [ConcordException.Overloaded], as `limits.when-full`
/// says. Invalid arguments throw from the call itself.
///
/// A member does not send a write whose future is cancelled or has ended otherwise, as by
/// `orTimeout`. One that it has sent may still take effect. To stop waiting but keep the write, use
/// a `copy()` of the future.
public interface AsyncStore {

    /// Sets a key.
    @CheckReturnValue
    CompletableFuture<Written> put(Put request);

    /// Sets `key` to `value`.
    default CompletableFuture<Written> put(Key key, Value value) {
        return put(Put.of(key, value));
    }

    /// Sets `key` to `value`.
    default CompletableFuture<Written> put(String key, Value value) {
        return put(Put.of(key, value));
    }

    /// The entry of `key`, or empty when it is absent.
    CompletableFuture<Optional<Entry>> get(Key key);

    /// The entry of `key`, or empty when it is absent.
    default CompletableFuture<Optional<Entry>> get(String key) {
        return get(Key.of(key));
    }

    /// Removes a key.
    @CheckReturnValue
    CompletableFuture<Deleted> delete(Delete request);

    /// Removes `key`.
    default CompletableFuture<Deleted> delete(Key key) {
        return delete(Delete.of(key));
    }

    /// Removes `key`.
    default CompletableFuture<Deleted> delete(String key) {
        return delete(Delete.of(key));
    }

    /// Sets a key's time to live, counted from now.
    CompletableFuture<Touched> touch(Touch request);

    /// Executes any write of one key: a [Put], a [Delete] or a [Touch].
    @CheckReturnValue
    @SuppressWarnings("unchecked") // a mutation names the type of its result
    default <R extends Mutation.Effect> CompletableFuture<R> apply(Mutation<R> mutation) {
        return (CompletableFuture<R>)
                switch (mutation) {
                    case Put put -> put(put);
                    case Delete delete -> delete(delete);
                    case Touch touch -> touch(touch);
                    case Amend amend -> txn(Txn.of(amend)).thenApply(it -> it.results().getFirst());
                };
    }

    /// Executes a transaction.
    @CheckReturnValue
    CompletableFuture<TxnResult> txn(Txn txn);
}
