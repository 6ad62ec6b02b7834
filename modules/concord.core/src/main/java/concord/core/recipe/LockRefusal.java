package concord.core.recipe;

import concord.core.Store;
import concord.core.facade.LeasesFacade;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lets a framework refuse the locks, elections and semaphores of a store that other instances of
/// the application cannot reach, since each instance would get every lock. The refusal covers the
/// recipes of this process, and not the callers of its ports. It is thread-safe.
///
/// ```java
/// void refuseLocks(Store standalone) {
///     LockRefusal.set(standalone, () -> new IllegalStateException("form a cluster first"));
/// }
/// ```
///
/// @since 0.8.0
public final class LockRefusal {

    private volatile @Nullable Supplier<? extends RuntimeException> failure;

    private LockRefusal() {}

    /// Makes [#check] throw from now on, for all views and wrappers of the store.
    ///
    /// @throws IllegalArgumentException if no member or client is behind the store
    public static void set(Store store, Supplier<? extends RuntimeException> failure) {
        of(store)
                        .orElseThrow(() ->
                                new IllegalArgumentException(store + " is no store of Concord"))
                        .failure =
                failure;
    }

    /// Throws if the store's locks are refused. The constructors of the recipes call it; it is
    /// public for locks that are built in another way, such as the provider for ShedLock.
    public static void check(Store store) {
        of(store)
                .map(it -> it.failure)
                .ifPresent(failure -> {
                    throw failure.get();
                });
    }

    private static Optional<LockRefusal> of(Store store) {
        return LeasesFacade.handlerBehind(store)
                .map(it -> it.attachments().get(LockRefusal.class, LockRefusal::new));
    }
}
