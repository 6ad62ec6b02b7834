package concord.core.recipe;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import concord.core.Store;
import concord.core.hold.Background;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Keeps the runtimes of the stores that have no handler to own one: an application's wrappers,
/// proxies and test doubles. It does not keep such a store from being garbage collected.
final class ForeignStores {

    private static final int SMALLEST_SWEEP = 16;

    /// Compares stores by identity, because a proxy that forwards `equals` does not equal itself.
    private static final class Identity extends WeakReference<Store> {

        private final int hash;

        Identity(Store store) {
            super(store);
            this.hash = System.identityHashCode(store);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Identity that && refersTo(that.get());
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    @GuardedBy("this")
    private final Map<Identity, RecipeRuntime> runtimes = new HashMap<>();

    /// The size at which the runtimes of collected stores are next removed.
    @GuardedBy("this")
    private int sweepAt = SMALLEST_SWEEP;

    synchronized RecipeRuntime runtimeOf(Store store) {
        if (runtimes.size() >= sweepAt) {
            runtimes.keySet().removeIf(it -> it.refersTo(null));
            sweepAt = Math.max(SMALLEST_SWEEP, 2 * runtimes.size());
        }
        return runtimes.computeIfAbsent(
                new Identity(store), _ -> new RecipeRuntime(Background.of(store)));
    }
}
