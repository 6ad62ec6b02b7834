package concord.core.recipe;

import concord.core.Store;
import concord.core.facade.StoreFacade;
import concord.core.request.Context;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A key or prefix, as seen through one store. Callers with the same subject may share requests,
/// since they have the same rights and options.
record Subject(Store store, String name) {

    private static final Context NO_OPTIONS = new Context(Optional.empty(), Duration.ZERO);

    /// Returns a subject that is the same for all timeouts and consistencies of a store. It only
    /// serves as a key.
    static Subject shared(Store store, String name) {
        return new Subject(
                store instanceof StoreFacade own
                        ? new StoreFacade(own.handler(), NO_OPTIONS)
                        : store,
                name);
    }

    /// A proxy of a store need not equal itself.
    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean equals(@Nullable Object other) {
        return other instanceof Subject that
                && name.equals(that.name)
                && (store == that.store
                        || (store instanceof StoreFacade && store.equals(that.store)));
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }
}
