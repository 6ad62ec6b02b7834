package concord.core.recipe;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import concord.core.ConcordException;
import concord.core.Key;
import concord.core.Put;
import concord.core.Store;
import concord.core.hold.Background;
import concord.core.request.Context;
import concord.core.request.Handler;
import concord.core.request.QueueServer.Joined;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/// A view of a store, with all that recipes must know beyond [Store]. [RecipeRuntime#of] makes it.
sealed interface RecipeStore permits OwnStore, ForeignStore {

    /// A key in a queue, with its lease.
    ///
    /// @param reads the view from which the queue is read. A read through it includes the key, and
    ///   every change that a watch through it has reported
    record Arrival(RecipeStore reads, Key key, KeptLease lease, Joined joined) {}

    Store view();

    RecipeRuntime runtime();

    /// Returns the timeout of a request, or the default if the store does not tell it.
    Duration timeout();

    /// Whether it is a client that has yet to connect.
    boolean isConnecting();

    /// Whether it is known to be closed, so that no retry can succeed.
    boolean hasEnded();

    /// Whether [#hasEnded] turns true when the store is closed.
    boolean tellsItsEnd();

    /// Returns the handler that checks the caller's token, or null if the runtime serves no other
    /// view. Calls may share a read only if they have the same one.
    @Nullable Handler rights();

    /// Returns the options of a request, or null if the runtime serves no other view.
    @Nullable Context options();

    /// Returns the time that an update of a counter or a rate limiter may take in all.
    Duration updateTimeout();

    /// Returns the view for one request of such an update.
    Store forUpdate(Deadline deadline);

    /// Grants a lease, and puts a key with it into a queue.
    ///
    /// @param ofLease makes the put from the id of the lease
    /// @param giveUp ends a lease that is already being renewed, if the put fails
    Arrival join(
            Duration ttl, LongFunction<Put> ofLease, Deadline deadline, Consumer<KeptLease> giveUp);

    default Background background() {
        return runtime().background;
    }

    /// Returns a view whose timeout is at most the given one.
    default Store limited(long nanos) {
        return nanos < NANOSECONDS.convert(timeout())
                ? view().timeout(Duration.ofNanos(Math.max(1, nanos)))
                : view();
    }

    /// Whether a request that has failed may succeed later.
    default boolean isRetryable(ConcordException failure) {
        return failure.isTransient() && !hasEnded();
    }
}
