package concord.bench;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// A store under load.
///
/// The target owns the keys and values passed to it: the caller must not change them.
interface Target extends AutoCloseable {

    /// Completes when the value is durable and visible to [#get].
    ///
    /// A target may do the work in the caller's thread and return a completed future.
    CompletableFuture<?> put(byte[] key, byte[] value);

    /// The value last put, read from where the target keeps its state.
    Optional<byte[]> get(byte[] key);

    /// Reads a key linearizably. For a standalone target, this is [#get].
    default CompletableFuture<Optional<byte[]>> read(byte[] key) {
        return CompletableFuture.completedFuture(get(key));
    }

    /// The same store for callers that wait for each call. A store that has a blocking API uses it
    /// here and returns completed futures.
    default Target blocking() {
        return this;
    }

    @Override
    void close();
}
