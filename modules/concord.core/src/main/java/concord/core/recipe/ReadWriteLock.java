package concord.core.recipe;

import concord.core.Store;
import concord.core.Value;
import java.time.Duration;
import java.util.Optional;

/// A fair distributed lock for any number of readers or one writer. It is granted in arrival order:
/// a reader waits for every earlier writer, even one that is still waiting.
///
/// ```java
/// ReadWriteLock catalog = new ReadWriteLock(store, "catalog", Duration.ofSeconds(30));
/// try (Lock.Held held = catalog.read(Duration.ofMinutes(1)).orElseThrow()) {
///     System.out.println(store.get("catalog/tea"));
/// }
/// ```
///
/// It is thread-safe, and **not reentrant.** A reader that asks for the write lock waits for
/// itself, and so does one that reads again behind a waiting writer.
///
/// The notes on lost locks and fencing tokens in [Lock] also apply here.
public final class ReadWriteLock {

    private final RecipeStore store;
    private final String name;
    private final Duration ttl;

    /// Creates a handle to the named lock.
    ///
    /// @param name the name; its keys are stored under `rwlocks/NAME/`
    /// @param ttl how long the lock stays held after a holder's process dies
    public ReadWriteLock(Store store, String name, Duration ttl) {
        LockRefusal.check(store);
        this.store = RecipeRuntime.of(store);
        this.name = name;
        this.ttl = ttl;
    }

    /// Waits up to the given timeout to acquire the shared read lock.
    ///
    /// @return the held lock, or empty on timeout
    /// @throws ConcordException as [Lock#acquire] does
    public Optional<Lock.Held> read(Duration timeout) {
        return acquire(Claim.Kind.READ_LOCK, timeout);
    }

    /// Waits up to the given timeout to acquire the exclusive write lock.
    ///
    /// @return the held lock, or empty on timeout
    /// @throws ConcordException as [Lock#acquire] does
    public Optional<Lock.Held> write(Duration timeout) {
        return acquire(Claim.Kind.WRITE_LOCK, timeout);
    }

    private Optional<Lock.Held> acquire(Claim.Kind kind, Duration timeout) {
        var queue = new KeptPlace.Queue(kind, name, 1);
        return KeptPlace.acquire(store, queue, Value.of(Claim.thisProcess()), ttl, timeout)
                .map(Lock.Held::new);
    }
}
