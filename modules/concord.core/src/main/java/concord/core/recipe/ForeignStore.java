package concord.core.recipe;

import concord.core.Consistency;
import concord.core.Put;
import concord.core.Settings;
import concord.core.Store;
import concord.core.request.Context;
import concord.core.request.Handler;
import concord.core.request.QueueServer.Joined;
import concord.core.spi.Arrival;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// An application's wrapper, proxy or test double, which answers only the methods of [Store].
///
/// @param behind the handler of the member or the client that it wraps, if there is one
record ForeignStore(Store view, ForeignStores all, Optional<Handler> behind)
        implements RecipeStore {

    @Override
    public RecipeRuntime runtime() {
        return all.runtimeOf(view);
    }

    @Override
    public Duration timeout() {
        return Settings.OPERATION_TIMEOUT.defaultValue();
    }

    @Override
    public boolean isConnecting() {
        return false;
    }

    @Override
    public boolean hasEnded() {
        return behind.isPresent() && behind.get().hasEnded();
    }

    @Override
    public boolean tellsItsEnd() {
        return behind.isPresent();
    }

    @Override
    public @Nullable Handler rights() {
        return null;
    }

    @Override
    public @Nullable Context options() {
        return null;
    }

    /// A wrapper often returns the views of the store that it wraps, and those tell their timeout.
    @Override
    public Duration updateTimeout() {
        return RecipeRuntime.of(view.reading(Consistency.STRONG)).timeout();
    }

    /// Keeps the store's own timeout, because a wrapper's view may bypass the wrapper.
    @Override
    public Store forUpdate(Deadline deadline) {
        return view;
    }

    /// Joins with two requests, a grant and a put.
    @Override
    public Arrival join(
            Duration ttl,
            LongFunction<Put> ofLease,
            Deadline deadline,
            Consumer<KeptLease> giveUp) {
        KeptLease lease = KeptLease.grant(this, deadline.lenient(this), ttl);
        try {
            Put put = ofLease.apply(lease.id());
            long revision = deadline.lenient(this).put(put).revision();
            return new Arrival(this, put.key(), lease, new Joined(revision));
        } catch (Throwable e) {
            giveUp.accept(lease); // a put that failed may have taken effect anyway
            throw e;
        }
    }
}
